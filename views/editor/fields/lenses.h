// Lenses that read what users type. Each takes the usual spellings, and names what is wrong with
// any other. Whether a value is allowed is for the API to say.
#pragma once

#include "views/editor/fields/field.h"

namespace maqueta::views::form {

// A longer list is left to the YAML.
inline constexpr std::size_t mostEntries = 100;

// Lenses that show a text (lenses.cpp).
Lens trimmedText();
Lens exactText();
Lens severalLines();
Lens codedLines(); // The manifest has base64.
Lens wholeNumber();
Lens numberOrText(); // Reads "8080", "http" and "25 %".
Lens cores();
Lens bytes();
Lens anyAmount();
Lens commandLine();
// The value is a map with one of these members, and the text is that member's name.
Lens oneOf(std::vector<std::string> members);

Lens switchedTo(Json on);
Lens listOfMaps();
Lens keysAndValues(); // Each row has "key" and "value".

// Lenses that show a list of texts (label_lenses.cpp).
Lens words();
Lens labels();
Lens labelSelector(); // An empty one selects everything, so it is never removed.
Lens nodeRequirements();
// Shows such a list as one text with commas.
Lens joined(Lens list);
// A policy's peer may have no selector, which is an empty text, or an empty one, which is "*".
Lens peerPods();
Lens peerNamespaces();
// Splits "a=b, c in (d, e)" and "a=b c=d" into their terms.
QStringList termsOf(const QString& text);

// Lenses for one part of Kubernetes (kind_lenses.cpp).
Lens probe(); // Reads "GET /ready 8080", "TCP 5432", "gRPC 9000" and "run cat /tmp/ok".
Lens portNumbers();
Lens pullPolicy(); // Its default depends on the image.
Lens backendPort();
Lens utilization(std::string resource); // The value is the list of an autoscaler's metrics.
// Both leave the manifest alone, and ask for an action on something else. A machine's size and
// zone are not edits of its Node, because the kubelet writes both when it starts.
Lens disruptionBudget();
enum class OfMachine : std::uint8_t { Zone, Cpu, Memory };
Lens machineProperty(OfMachine property);

// A lens whose editor shows a text. `show` gets no null, and `read` gets a trimmed text that is not
// empty.
Lens textLens(std::function<Json(const Json& value)> show,
              std::function<Reading(const QString& text, const Json& old, const Context&)> read);
Reading complaint(QString why);

} // namespace maqueta::views::form
