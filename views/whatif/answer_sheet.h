// The sheet tells one answer in a fixed order: the remedy that it tries, what goes down, what
// blocks a drain, and what becomes of the pods. The panel makes another one for another answer.
#pragma once

#include "views/whatif/figures.h"
#include "views/whatif/whatif_state.h"

class QBoxLayout;

namespace maqueta::views {

class AnswerSheet final : public QWidget {
    Q_OBJECT

public:
    explicit AnswerSheet(const WhatIfState& state);

Q_SIGNALS:
    void whyWanted(const maqueta::whatif::Evidence& evidence);
    void nodesWanted(const maqueta::whatif::AddNodes& nodes);
    void yamlWanted();

private:
    void addRemedy(const RemedyState& remedy);
    void addOutages();
    void addBlocked();
    void addFates();
    void addShortages();

    void addHeading(const QString& text, const QString& aside = {});
    QWidget* figure(const FigureButton::Content& content, const whatif::Evidence& why,
                    const QStringList& more = {});
    // A long list shows its first rows, and a link brings more.
    void addRows(std::size_t count, std::size_t first,
                 const std::function<QWidget*(std::size_t)>& make);

    std::shared_ptr<const whatif::Answer> answer_;
    QBoxLayout* column_;
};

QToolButton* whatIfLink(const QString& text = {});
QWidget* doubtsCard(const whatif::Doubts& doubts);

} // namespace maqueta::views
