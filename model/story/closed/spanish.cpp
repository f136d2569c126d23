#include "story/closed/spanish.h"

#include "base/check.h"
#include "base/translated_text.h"

#include <expat.h>
#include <memory>
#include <string_view>

namespace maqueta::story {

const std::map<std::string_view, std::string_view>& translationFiles(); // See CMakeLists.txt.

namespace {

// Translations by their context and their source.
using Catalogue = std::map<std::pair<std::string, std::string>, std::string>;

class CatalogueReader {
public:
    Catalogue read(std::string_view xml) {
        const std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> parser(
            XML_ParserCreate(nullptr), XML_ParserFree);
        XML_SetUserData(parser.get(), this);
        XML_SetElementHandler(parser.get(), onStart, onEnd);
        XML_SetCharacterDataHandler(parser.get(), onText);

        const XML_Status status =
            XML_Parse(parser.get(), xml.data(), static_cast<int>(xml.size()), XML_TRUE);
        MAQUETA_CHECK(status == XML_STATUS_OK);
        return std::move(catalogue_);
    }

private:
    static CatalogueReader& self(void* data) { return *static_cast<CatalogueReader*>(data); }
    static void onStart(void* data, const XML_Char*, const XML_Char**) { self(data).text_.clear(); }
    static void onEnd(void* data, const XML_Char* element) { self(data).take(element); }
    static void onText(void* data, const XML_Char* text, int length) {
        self(data).text_.append(text, static_cast<std::size_t>(length));
    }

    void take(std::string_view element) {
        if (element == "name") context_ = text_;
        if (element == "source") source_ = text_;
        if (element == "translation" && !text_.empty()) catalogue_[{context_, source_}] = text_;
    }

    Catalogue catalogue_;
    std::string context_;
    std::string source_;
    std::string text_; // Since the last start tag.
};

} // namespace

std::string spanishPattern(const char* pattern) {
    static const Catalogue catalogue =
        CatalogueReader().read(translationFiles().at("maqueta_es.ts"));

    for (const char* context : base::sentenceContexts) {
        const auto found = catalogue.find({context, pattern});
        if (found != catalogue.end() && found->second != pattern) return found->second;
    }
    return pattern;
}

} // namespace maqueta::story
