// Reads the names and single lines of sources and settings, in whatever language they are written.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace maqueta::application {

// Each takes the path of a file.
bool listsLibraries(std::string_view path);
bool isProgramCode(std::string_view path);
bool isOfLibrary(std::string_view path); // One that the programs of the repository share.
bool isServedToBrowsers(std::string_view path);
bool configuresProxy(std::string_view file);
bool isShellScript(std::string_view path);        // It hands variables on, and uses none.
bool isExampleOfVariables(std::string_view path); // It sets them for a developer.

bool isHostLetter(char c);
bool isCommentLine(std::string_view line);
// DB_URL is no word of ORDERS_DB_URL.
bool hasWord(std::string_view line, std::string_view word);

// `before` and `after` are the texts around a name, in lower case.
bool isWrittenAsAddress(std::string_view before, std::string_view after);
// It is a whole value, and no name in the code.
bool isGivenAsHost(std::string_view before, std::string_view after);
// Samples have such names, and the others mean the computer of a developer.
bool isPlaceholderHost(std::string_view host);

// Returns the words in capitals that have an underscore, such as DB_URL.
std::vector<std::string_view> variablesIn(std::string_view line);
// Returns 80 of ":80/api", or 0.
std::int32_t portAtStartOf(std::string_view text);
// Returns the word behind the first such key of a YAML text.
std::string_view valueAfter(std::string_view text, std::string_view key);
// Returns "DB_URL" of `export DB_URL=…`, `"DB_URL": …` and `- DB_URL=…`, or an empty text.
std::string keyOfLine(std::string_view line);

// A search passes over such lines and files, or reads them in another way.
bool isOfProbeOrCors(std::string_view line);
bool isInListOfOrigins(std::string_view line, bool hasBegun);
bool namesFeignClient(std::string_view before);
bool isComposeFile(std::string_view text);
bool mayBeServed(std::string_view path);
bool holdsChartValues(std::string_view path);

} // namespace maqueta::application
