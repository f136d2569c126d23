// These functions put questions and answers into sentences.
#pragma once

#include "whatif/lookup.h"

#include <algorithm>

namespace maqueta::whatif {

template <class Sort>
bool asksFor(const Question& question) {
    return std::ranges::any_of(question.changes, [](const Change& change) {
        return std::holds_alternative<Sort>(change);
    });
}

// It gives "a, b and c".
base::Sentence listOf(const std::vector<base::Sentence>& items);
// It gives one sentence after the other, and leaves out the empty ones.
base::Sentence inARow(const std::vector<base::Sentence>& sentences);
// It gives "500m CPU", "8 GiB" or "2 nvidia.com/gpu".
std::string amountText(std::string_view resource, const base::Quantity& amount);
// A sentence names a pool only where there are others.
bool hasSeveralPools(const store::Table& table);
// It says what Room::limit names. The pool may be empty.
base::Sentence limitSentence(const std::string& limit, const std::string& pool);
// It sets `ok`, `condition`, `headline` and `rest` by the rest of the answer.
void sumUp(Answer& answer);

} // namespace maqueta::whatif
