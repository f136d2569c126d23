// The buttons of the panel "What if…". They draw themselves, so that long names elide, sentences
// wrap and users' text is never read as markup.
#pragma once

#include "views/style/colours.h"

#include <QToolButton>

#include <vector>

namespace maqueta::views {

// Shows one number of an answer. A click goes to its evidence and opens the inspector's Why?.
class FigureButton final : public QToolButton {
public:
    enum class Shape : quint8 {
        Outage, // The name and the value stand above a bar, if it has a share, and the note below.
        Fate,   // A swatch and the value stand before the name.
        Fit     // The bar stands between the name and the value.
    };
    struct Content {
        Shape shape = Shape::Outage;
        QString name = {};
        QString value = {};
        QString note = {};
        Tone tone = Tone::Failed;
        double share = -1;    // The bar's length, from 0 to 1. Negative for no bar.
        bool endless = false; // The bar ends in an arrow.
        int column = 0; // Pixels reserved for names, or a Fate's values, so that rows line up.
    };
    explicit FigureButton(Content content);

    const Content& content() const { return content_; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return {1, heightForWidth(width())}; }
    QSize minimumSizeHint() const override { return {1, 1}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int lineHeight() const;
    int wrappedHeight(const QString& text, double px, int width) const;
    int fateIndent() const;
    void paintOutage(QPainter& p, const QRect& room) const;
    void paintFate(QPainter& p, const QRect& room) const;
    void paintFit(QPainter& p, const QRect& room) const;

    Content content_;
};

// A bar of shares side by side, in which the smallest is still visible.
class ShareBar final : public QWidget {
public:
    explicit ShareBar(std::vector<std::pair<Tone, std::size_t>> parts);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::vector<std::pair<Tone, std::size_t>> parts_;
};

// Looks like a combo box, and its owner offers the choices.
class ChoiceButton final : public QToolButton {
public:
    enum class Sign : quint8 { Bolt, Workload, Remove };
    explicit ChoiceButton(Sign sign);

    void setWords(const QString& bold, const QString& soft = {});
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Sign sign_;
    QString bold_, soft_;
};

// Writes the bold words and then the soft ones, which give way first.
void drawBoldAndSoft(QPainter& p, QRect room, const QString& bold, const QString& soft,
                     const QFont& font);

} // namespace maqueta::views
