// The sentence below the picture: its bold half is the essence. A notice (a refusal, "Back to
// 00:31") takes its place for some seconds. Screen readers announce both.
#pragma once

#include "views/canvas/frame.h"
#include "views/style/fonts.h"

#include <QTimer>
#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

class CaptionStrip : public QWidget {
    Q_OBJECT

public:
    explicit CaptionStrip(QWidget* parent = nullptr);

    // The number at the end counts these. Problems have arrows to step through them.
    enum class Counts : quint8 { Beats, Problems };

    void setCaption(const Caption& caption, Counts counts = Counts::Beats);
    // The other branch's conclusion takes the right half, until it is empty.
    void setCompared(const Caption& caption);
    // A button behind the sentence offers what it speaks of. An empty text takes it away.
    void setOffer(const QString& text);
    // It takes the place of the caption until it is empty, and `keys` that of the beat's number.
    void setPrompt(const Caption& prompt, const QString& keys = {});
    // The same for what a drop would do, which also takes the place of a prompt and of a notice.
    void setDragLabel(const Caption& label, const QString& keys);
    // A sentence is typed in this field in the place of the caption, until it is null.
    void setField(QWidget* field);
    void setPresenting(bool presenting); // The caption grows more than the panels do.
    void notify(const QString& text, bool refusal);
    // Its right end, with the step's number.
    static int counterWidth() { return scaled(124); }
    // Somebody else needs so much of its right end.
    void keepFree(int width);
    QString text() const; // as it stands there, for whoever listens instead of looking
    bool shownWhole() const { return whole_; } // when it was drawn last

    QSize sizeHint() const override {
        return {600, presenting_ ? qRound(100 * panelScale() / 1.5) : scaled(44) + 19};
    }

Q_SIGNALS:
    void problemWanted(int step);
    void offerTaken();
    void clicked();
    void notified(const QString& text, bool refusal);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    void takeName();
    void announceCaption();
    QString captionText(const Caption& caption) const;
    int numberWidth() const;
    bool showsBoth() const;
    void placeButtons();
    const Caption& prompt() const { return dragLabel_.bold.isEmpty() ? prompt_ : dragLabel_; }
    const QString& keys() const { return dragLabel_.bold.isEmpty() ? keys_ : dragKeys_; }
    const Caption& shown() const { return prompt().bold.isEmpty() ? caption_ : prompt(); }

    Caption caption_, prompt_, dragLabel_;
    Caption compared_;
    QString keys_, dragKeys_;
    QWidget* field_ = nullptr;
    Counts counts_ = Counts::Beats;
    bool presenting_ = false;
    int keptFree_ = 0;
    bool whole_ = true;
    QString announced_; // The last caption that was announced, without its numbers.
    QString notice_;
    bool refusal_ = false;
    QTimer noticeOver_;
    QToolButton* previous_;
    QToolButton* next_;
    QToolButton* offer_;
};

} // namespace maqueta::views
