// Texts that are already written out in each language, as a file keeps them.
#pragma once

#include "base/sentence.h"

#include <array>
#include <map>

namespace maqueta::base {

// The contexts of MAQUETA_TEXT in which a Sentence's pattern is looked up, in this order.
inline constexpr std::array sentenceContexts{
    "Story",       "Refusals", "Warnings", "Reasons",   "Trouble",      "Treatment",     "Drains",
    "Application", "Board",    "Findings", "Recording", "Expectations", "Import",        "WhatIf",
    "Choice",      "Traffic",  "Grid",     "Store",     "Worker",       "Interventions", "Remarks"};

// Returns a pattern in one language. The model has no translations, so its callers pass one.
using Translate = std::string (*)(const char* pattern);
inline std::string untranslated(const char* pattern) {
    return pattern;
}

// By the code of the language, such as "es".
using TranslatedText = std::map<std::string, std::string>;

// The sentence reads as the text in the reader's language, or else as the English one.
Sentence inReadersLanguage(const TranslatedText& text);

} // namespace maqueta::base
