// Paths as strings. On Windows, MinGW's std::filesystem collapses the two backslashes of
// \\server\share in absolute(), lexically_normal(), generic_string(), is_absolute() and on the
// right of `/`. Schools keep home folders on such shares.
#pragma once

#include <string>

namespace maqueta::platform {

// Returns whether the path means the same whatever the current folder is.
bool isWholePath(const std::string& path);
// Returns the whole path without "." and "..", with the system's own separators. It returns the
// path as it is when that is empty, or when the current folder is gone.
std::string wholePath(const std::string& path);
// Returns where `path` leads from that folder.
std::string pathFrom(const std::string& folder, const std::string& path);
// Writes a path as Qt and Linux do, so that it can be compared, sorted and put into a table. A
// backslash stays where it is no separator.
std::string withSlashes(std::string path);

// Returns whether a walk through a folder passes this name over: it is hidden, or a system keeps
// twins of the person's files under it.
bool isHiddenName(const std::string& name);

} // namespace maqueta::platform
