#include "views/chrome/chrome.h"

#include "views/chrome/widgets.h"
#include "views/editor/yaml/yaml_highlighter.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QApplication>
#include <QLabel>
#include <QMenu>
#include <QRegularExpression>
#include <QStyle>
#include <QWidgetAction>

namespace maqueta::views {
namespace {

constexpr double presentingScale = 1.5; // 12 px become 18.

QString chromeStyleSheet(Theme theme) {
    QString sheet = QStringLiteral(R"(
* { font-size: 13px; }
QMainWindow, QMenu, QDialog { background: @panel; color: @ink; }
QWidget#topBar { background: @panel; border-bottom: 1px solid @line; }
QWidget#topBar QToolButton { padding: 6px 8px; }
QWidget#requestPanel { background: @panel; border-top: 1px solid @line; }
QLabel#requestTitle { font-size: 14px; font-weight: 600; }
QToolButton#leg { border: 1px solid @line2; border-radius: 10px; padding: 2px 10px; }
QToolButton#leg:checked { background: @ink; color: @canvas; }
QWidget#questionBar, QWidget#lessonOffers { background: @panel; border: 0; }
QLabel#question { font-size: 16px; font-weight: 600; color: @ink; }
QToolButton#answer { background: @panel; border: 1px solid @line2; font-size: 14px; color: @ink; }
QLabel#question[remark="true"] { font-size: 12px; font-weight: 400; }
#questionBar QToolButton#answer { padding: 0 6px; font-weight: 500; }
QToolButton#answer:hover { border: 1px solid @ink; }
QToolButton#answer:focus, QToolButton#skip:focus { background: @hover; color: @ink; }
QToolButton { border: 0; border-radius: 7px; padding: 6px 10px; color: @ink2; background:
    transparent; }
QToolButton:hover { background: @hover; color: @ink; }
QToolButton:checked { background: @ink; color: @canvas; }
QToolButton:disabled { color: @ink3; }
QToolButton::menu-indicator { image: none; }
QWidget#topBar QToolButton#find, QWidget#topBar QToolButton#export,
QWidget#topBar QToolButton#present, QToolButton#more { border: 1px solid @line2; color: @ink; }
QWidget#topBar QToolButton#present:checked { background: @hover; }
QWidget#topBar QToolButton#export[outlined="true"] { border-color: @lead; background: @road; }
QMenuBar { background: transparent; border: 0; spacing: 1px; }
QMenuBar::item { padding: 6px 9px; border-radius: 7px; color: @ink; background: transparent; }
QMenuBar::item:selected { background: @hover; color: @ink; }
QMenu { border: 1px solid @line2; padding: 4px; }
QLabel#menuHeading { padding: 5px 14px 3px 14px; color: @ink2; font-weight: 600;
    background: transparent; }
QMenu::item { padding: 6px 26px 6px 14px; border-radius: 5px; }
QMenu::item:selected { background: @hover; color: @ink; }
QMenu::item:disabled { color: @ink3; }
QMenu::icon { padding-left: 8px; }
QMenu::separator { height: 1px; background: @line; margin: 4px 8px; }
QMenu::indicator { left: 6px; width: 12px; height: 12px; }
QToolButton#opener { padding: 5px 6px; }
QToolButton#opener:checked { background: @hover; color: @ink; }
QToolButton#branch, QLabel#copy { border: 1px solid @line2; border-radius: 7px; padding: 3px 8px; }
QFrame#firstSteps, QFrame#whatHappenedCard {
    background: @canvas; border: 1px solid @line; border-radius: 10px; }
QToolButton#step { padding: 3px 1px; color: @ink; font-size: 12px; }
QToolButton#step[next="true"] { background: @road; font-weight: 600; }
/* Qt wraps a row without its padding at the sides, and then cuts the last line. */
QListView#story { background: transparent; font-size: 12px; }
QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QWidget#dock { background: @panel; border-top: 1px solid @line; }
QTabBar::tab { background: transparent; border: 0; border-bottom: 2px solid transparent;
    padding: 6px 1px; margin-right: 12px; color: @ink2; }
QTabBar::tab:selected { color: @ink; border-bottom: 2px solid @ink; font-weight: 600; }
QTabBar QToolButton { padding: 0; border-radius: 0; background: @panel; }
QTabBar::tear { width: 0; border: 0; background: transparent; }
QTabWidget::pane { border: 0; border-top: 1px solid @line; }
QTableView, QListView, QTextEdit, QPlainTextEdit, QTextBrowser, QScrollArea, QScrollArea >
    QWidget > QWidget {
    background: @panel; color: @ink; border: 0; selection-background-color: @hover;
        selection-color: @ink; }
QTableView, QListView, QTextEdit, QPlainTextEdit { border: 1px solid transparent; }
QTableView, QListView { outline: 0; }
QTabBar::tab:focus { border-bottom: 2px solid @lead; }
QListView#contexts::item { padding: 4px; }
QListView#palette::item { border: 1px solid transparent; border-radius: 7px; }
QListView#palette::item:selected { background: @hover; color: @ink; }
QListView#palette::item:focus { border: 1px solid @lead; }
QTableView { font-size: 12px; gridline-color: @line; padding: 2px 4px; }
QTreeView { background: @panel; color: @ink; outline: 0; }
QTableView::item:selected { background: @line; color: @ink; }
QHeaderView { background: @panel; }
QHeaderView::section, QTableCornerButton::section { background: @panel; color: @ink2; border: 0;
    border-bottom: 1px solid @line; padding: 4px 3px; font-size: 12px; font-weight: 600; }
QFileDialog QHeaderView::down-arrow { image: url(:/icons/down-@theme.svg);
    width: 10px; height: 6px; }
QFileDialog QHeaderView::up-arrow { image: url(:/icons/up-@theme.svg); width: 10px; height: 6px; }
QAbstractScrollArea::corner { background: transparent; }
QListView#contexts,
QDialog QTableView, QFileDialog QTreeView, QFileDialog QListView { border: 1px solid @line;
    border-radius: 7px; padding: 2px; }
QDialog QTableView QHeaderView::section { padding: 6px 10px; }
QDialog QTableView QHeaderView::section:vertical { padding: 0 10px; }
QFileDialog { min-width: 780px; }
QFileDialog QAbstractItemView::item { padding: 4px; border: 0; }
QFileDialog QAbstractItemView::item:hover { background: @hover; }
QFileDialog QAbstractItemView::item:selected { background: @line; color: @ink; }
QFileDialog QListView#sidebar { background: @canvas; min-width: 130px; }
QFileDialog QToolButton { padding: 6px; }
QFileDialog QToolButton:checked { background: @line; }
QSplitter { qproperty-handleWidth: 10; }
QSplitter::handle { image: url(:/icons/grip.svg); }
QMessageBox QLabel#qt_msgbox_label { font-size: 14px; padding: 6px 0 12px 0; }
QLineEdit, QAbstractSpinBox, QComboBox { background: @canvas; color: @ink; border: 1px solid @line2;
    border-radius: 7px;
    padding: 5px 8px; min-height: 18px; selection-background-color: @ink;
    selection-color: @canvas; }
QComboBox QAbstractItemView { background: @panel; color: @ink; border: 1px solid @line2;
    selection-background-color: @hover; selection-color: @ink; }
QSpinBox { padding-right: 24px; }
QSpinBox::up-button, QSpinBox::down-button { border: 0; width: 20px; subcontrol-origin: border; }
QSpinBox::up-button { subcontrol-position: top right; margin: 3px 3px 0 0; }
QSpinBox::down-button { subcontrol-position: bottom right; margin: 0 3px 3px 0; }
QSpinBox::up-button:hover, QSpinBox::down-button:hover { background: @hover; border-radius: 4px; }
QSpinBox::up-arrow { image: url(:/icons/up-@theme.svg); width: 10px; height: 6px; }
QSpinBox::down-arrow { image: url(:/icons/down-@theme.svg); width: 10px; height: 6px; }
QCheckBox { padding: 2px 4px; }
QCheckBox::indicator, QTreeView#changes::indicator {
    width: 14px; height: 14px; background: @canvas;
    border: 1px solid @line2; border-radius: 4px; }
QCheckBox::indicator:hover { border-color: @lead; }
QCheckBox::indicator:checked, QTreeView#changes::indicator:checked {
    background: @ink; border-color: @ink;
    image: url(:/icons/tick-@theme.svg); }
QComboBox::drop-down { border: 0; width: 22px; }
QComboBox::down-arrow { image: url(:/icons/down-@theme.svg); width: 10px; height: 6px; }
QPushButton { background: @panel; color: @ink; border: 1px solid @line2; border-radius: 7px;
    padding: 6px 14px; }
QPushButton:hover { background: @hover; }
QPushButton:default { background: @ink; color: @canvas; border-color: @ink; }
QPushButton:disabled { background: @panel; color: @ink3; border-color: @line; }
QProgressBar { background: @line; border: 0; border-radius: 4px; max-height: 8px;
    qproperty-textVisible: false; }
QProgressBar::chunk { background: @lead; border-radius: 4px; }
QScrollBar:vertical { background: transparent; width: 10px; }
QScrollBar:horizontal { background: transparent; height: 10px; }
QScrollBar::handle { background: @line2; border-radius: 4px; min-height: 24px; min-width: 24px;
    margin: 1px; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }
QToolTip { background: @ink; color: @canvas; border: 0; padding: 5px 8px; }
QFrame#popover { background: @panel; border: 1px solid @line2; border-radius: 10px; }
QFrame#popover QScrollArea, QFrame#popover QScrollArea > QWidget > QWidget {
    background: transparent; }
QFrame#popover QListView::item { padding: 5px 6px; border-radius: 5px; }
QFrame#popover QListView::item:selected { background: @hover; color: @ink; }
QFrame#popover QLabel#title { font-size: 14px; font-weight: 600; }
QToolButton#chip { border: 1px solid @line2; border-radius: 9px; padding: 1px 3px; font-size: 12px;
    font-family: "JetBrains Mono"; }
QToolButton#offer { border: 1px solid @line2; padding: 3px 8px; color: @ink; }
QToolButton#closeTab { padding: 0; margin-right: 10px; border-radius: 4px; }
QTreeView#files { padding: 2px 4px; selection-background-color: @line; selection-color: @ink; }
QTreeView#files QHeaderView::section { padding: 4px 7px; }
QTreeView#files::item { padding: 2px 4px; border: 0; }
QTreeView#files::item:selected { background: @line; color: @ink; }
QPlainTextEdit#fileText { background: @canvas; border: 1px solid @line; border-radius: 7px; }
QLabel#soft { color: @ink2; }
QLabel#wrong, QLabel#loss { color: @fail; }
QLabel#gain { color: @good; }
QLabel#loss, QLabel#gain { font-weight: 600; }
QWidget#side, QWidget#exercisePanel, QWidget#whatIfPanel {
    background: @panel; border-left: 1px solid @line; }
QWidget#side QTextBrowser { border: 0; }
QLabel#sideTitle { font-size: 16px; font-weight: 600; color: @ink; }
QLabel#plain { font-size: 12.5px; color: @ink; }
QWidget#page, QWidget#coursePage, QWidget#resultsPage { background: @panel; }
QLabel#heading { font-weight: 600; }
QToolButton#fold, QToolButton#foldFirst { padding: 0 3px; font-size: 12.5px; color: @ink; }
QToolButton#foldFirst { font-weight: 600; }
QToolButton#fold:checked, QToolButton#foldFirst:checked { background: transparent; color: @ink; }
QWidget#topBar QToolButton#recordingSign { border: 1px solid @line2; color: @ink;
    padding: 4px 9px 4px 24px; }
QFrame#segments { border: 1px solid @line2; border-radius: 8px; }
QToolButton#segment { padding: 4px 6px; }
QToolButton#underlined { padding: 1px 0; font-size: 12px; text-decoration: underline; }
QToolButton#cross { padding: 0 1px; border-radius: 4px; }
QToolButton#tool { border: 1px dashed @line2; padding: 4px 2px; font-size: 12px; }
QToolButton#tool:checked { border: 1px solid @ink; background: @panel; color: @ink; }
QLabel#aside, QLabel#pinClock { font-size: 12px; color: @ink2; }
QLabel#pinClock { font-family: "JetBrains Mono"; }
QLabel#pinTrouble { font-size: 12px; font-weight: 600; }
QLabel#nextStep { background: @road; border-radius: 8px; padding: 6px 7px; }
QLabel#offerTitle { font-size: 14px; font-weight: 600; padding-left: 8px; }
QFrame#offers { background: @panel; border: 2px solid @ink; border-radius: 12px; }
QFrame#findings { background: @canvas; border: 1px solid @line; border-radius: 10px; }
QFrame#addHere { border: 1px dashed @line2; border-radius: 11px; }
maqueta--views--WordsEdit { background: transparent; border-radius: 6px;
    selection-background-color: @road; }
maqueta--views--WordsEdit:hover { border-color: @line2; }
QTextEdit#boxed { border-color: @line2; padding: 4px 6px; }
QTextEdit#boldInPlace { font-weight: 600; }
QTextEdit#sentence { font-size: 15px; }
QTextEdit#captionField { font-size: 17px; }
QTextEdit#lessonTitle { font-size: 19px; font-weight: 600; }
QToolButton#fleetLabels { padding: 2px 4px; }
QTreeView#changes { border: 1px solid @line2; border-radius: 7px; padding: 4px; }
QTreeView#changes::item:selected { background: @hover; color: @ink; }
QTreeView#glossaryWords { border: 0; border-bottom: 1px solid @line2; }
QTreeView#glossaryWords::item { padding: 4px; border: 0; }
QTreeView#glossaryWords::item:selected { background: @ink; color: @panel; }

/* Message bars */
maqueta--views--MessageBar { border: 0; padding: 6px; }
#winding { padding: 4px 0; }
#runStrip { background: @panel; padding: 0 16px 0 22px; }
#recovery { padding: 6px 10px 6px 16px; }
#shellNotice, #resultsNotice, #nowYou, #owner, #refusal { background: @hover; }
#shellNotice { border-radius: 7px; margin: 4px 8px; padding: 5px 6px 5px 10px; }
#shellNotice QPushButton { background: transparent; padding: 5px 12px; }
#resultsNotice { border-radius: 7px; padding-left: 12px; }
#nowYou { border-top: 1px solid @line; padding: 5px 10px 6px 22px; }
#nowYou QLabel, #nowYou QAbstractButton { font-size: 14px; color: @ink; }
#nowYou #nextInCourse { background: @ink; color: @canvas; border: 0; padding: 8px 14px; }
#owner, #refusal { padding: 3px 18px; }
#owner #message { color: @ink; }
#refusal #message { color: @fail; }
#owner QPushButton, #refusal QPushButton { background: transparent; border: 0;
    padding: 1px 2px 2px; text-decoration: underline; }

/* The page Edit */
QFrame#divider { background: @line; border: 0; }
#editBeside { border-left: 1px solid @line; }
#yamlEditor QToolButton { padding: 4px 10px; }
QToolButton#applyYaml { background: @ink; color: @canvas; }
QPlainTextEdit#yamlText { font-family: "JetBrains Mono"; border: 0; background: @canvas;
    selection-background-color: @yamlKey; selection-color: @canvas; }
QTreeView#completions { border: 1px solid @line2; }
#form QLabel { color: @ink2; }
#form QLabel[look="name"] { color: @ink; font-weight: 600; }
#form QLabel[look="plain"] { color: @ink; }
#form QLabel[look="wrong"] { color: @fail; }
#form QFrame[look="box"], #form QComboBox, #form QToolButton[look="toYaml"] { background: @panel;
    border: 1px solid @line2; border-radius: 7px; min-height: 24px; }
#form QComboBox { padding: 0 0 0 8px; }
#form QLineEdit, #form QPlainTextEdit { background: transparent; border: 0; border-radius: 0;
    min-height: 24px; padding: 0 6px; font-family: "JetBrains Mono";
    selection-background-color: @lead; selection-color: @panel; }
#form QPlainTextEdit { padding: 0 4px; }
#form QFrame[look="box"][previewed="true"], #form QComboBox[previewed="true"] { background: @tint;
    border: 1px dashed @lead; }
#form QFrame[look="box"][wrong="true"], #form QComboBox[wrong="true"] { border: 1px solid @fail; }
#form QToolButton { padding: 0 3px; border-radius: 6px; min-height: 24px; }
#form QToolButton[look="toYaml"] { border-style: dashed; }
#form QToolButton[look="more"] { image: url(:/icons/down-@theme.svg); padding: 0 5px; width: 6px; }
#form QToolButton[look="name"] { color: @ink; font-weight: 600; }
#form QToolButton[look="link"] { color: @ink; text-decoration: underline; padding: 0;
    min-height: 0; }
#form QFrame[look="chip"] { background: @hover; border-radius: 5px; }
#form QFrame[look="chip"] QToolButton { min-height: 0; padding: 0; }
#form QToolButton[look="term"] { color: @ink; font-family: "JetBrains Mono"; }
#form QToolButton[look="add"] { min-height: 0; }
#form QFrame[look="rule"] { border: 0; border-left: 2px solid @line2; padding-left: 8px; }
#form QFrame[look="foot"] { border-top: 1px solid @hover; }
#form QCheckBox { min-height: 24px; padding: 1px 2px; }

/* An exercise and a what-if */
#exercisePanel QLabel { color: @ink; font-size: 14px; }
#whatIfPanel QLabel { color: @ink; }
#exercisePanel #title, #whatIfPanel #title { font-size: 19px; font-weight: 700; }
#exercisePanel #head { font-size: 13px; font-weight: 700; }
#whatIfPanel #head { font-size: 12px; font-weight: 700; }
#exercisePanel #about, #exercisePanel #count, #exercisePanel #note, #exercisePanel #tools,
#whatIfPanel #scale, #whatIfPanel #note, #whatIfPanel #assumed, #whatIfPanel #differences {
    color: @ink2; font-size: 12px; }
#exercisePanel #handedIn { font-size: 13px; font-weight: 400; }
#exercisePanel #handedIn[differs="true"] { font-weight: 600; }
#exercisePanel #earlier { color: @ink2; font-size: 13px; }
QFrame#outcome, QFrame#hints, #whatIfPanel #card { background: @canvas; border: 1px solid @line;
    border-radius: 9px; }
QFrame#outcome { border-width: 2px; }
QFrame#outcome[solved="true"], #whatIfPanel #card[helps="true"] { border-color: @good; }
#exercisePanel QPushButton { font-weight: 500; padding: 7px 12px; }
#exercisePanel #nextHint, #exercisePanel #failedCopy, #exercisePanel #goBack {
    background: transparent; border: 1px solid transparent; border-radius: 4px; padding: 1px 0;
    font-weight: 400; text-decoration: underline; }
#exercisePanel #failedCopy, #exercisePanel #goBack { margin-left: 43px; margin-bottom: 4px; }
#exercisePanel QPushButton:focus, #exercisePanel #nextHint:focus, #exercisePanel #failedCopy:focus,
#exercisePanel #goBack:focus { border-color: @lead; }
#whatIfPanel #note { margin: 2px 3px; }
#whatIfPanel #cardWords { font-size: 12px; }
#whatIfPanel #differences, QLabel#replayClock { font-family: "JetBrains Mono"; }
#whatIfPanel #card { margin: 4px 6px; }
#whatIfPanel #card[helps="false"] { border-color: @fail; }
#whatIfPanel #segment { font-size: 12px; padding: 4px 8px; }
#whatIfPanel QPushButton { font-weight: 500; padding: 7px 10px; }
#whatIfPanel #card QPushButton { font-size: 12px; padding: 4px 10px; }
QPushButton#handIn, QPushButton#report:enabled, QPushButton#startEntry:enabled,
QPushButton#openOnBoard, #resultsPage QPushButton:checked {
    background: @ink; color: @canvas; border-color: @ink; }
#exercisePanel #handIn:focus { border: 2px solid @lead; padding: 6px 11px; }

/* The course and the results of a class */
#courseTitle { font-size: 19px; font-weight: 600; }
#courseSubtitle, #courseText { font-size: 14px; }
#courseSmall, #coursePage QToolButton { font-size: 12px; }
#courseSubtitle, #courseSmall { color: @ink2; }
#courseHead { border-bottom: 1px solid @line; }
#courseNotice { background: @hover; border-radius: 7px; padding: 8px 12px; }
QPushButton#startEntry:enabled { font-weight: 600; padding: 8px 14px; }
QPushButton#markEntry { border-color: transparent; }
QLabel#resultsTitle, #resultsPage #sideTitle { font-size: 18px; font-weight: 600; }
QLabel#replayCaption { font-size: 15px; }
QTableView#results { padding: 0; }
QPushButton#firstError { padding: 6px 9px; }
QWidget#resultsFoot { border-top: 1px solid @line; }
#resultsPage #small { font-size: 12px; color: @ink2; }
#resultsPage #link { font-size: 12px; color: @ink; text-decoration: underline; }
#resultsPage QToolButton#small, #resultsPage #link { padding: 2px 6px; }
)");
    const std::pair<const char*, Tone> words[] = {
        {"@canvas", Tone::Canvas}, {"@panel", Tone::Panel},  {"@line2", Tone::Border},
        {"@line", Tone::Line},     {"@ink2", Tone::InkSoft}, {"@ink3", Tone::InkFaint},
        {"@ink", Tone::Ink},       {"@hover", Tone::Hover},  {"@lead", Tone::Leader},
        {"@fail", Tone::Failed},   {"@road", Tone::Road},    {"@good", Tone::Running},
    };
    for (const auto& [word, tone] : words)
        sheet.replace(QLatin1String(word), colour(tone, theme).name());
    QColor tint = colour(Tone::Leader, theme);
    tint.setAlpha(36);
    sheet.replace(QLatin1String("@tint"), tint.name(QColor::HexArgb));
    sheet.replace(QLatin1String("@yamlKey"), YamlColours(theme).key.name());
    sheet.replace(QLatin1String("@theme"),
                  theme == Theme::Light ? QLatin1String("light") : QLatin1String("dark"));
    // Letters, the lines that hold them and their indents follow panelScale().
    static const QRegularExpression size(
        QStringLiteral("(?:(?<letters>font-size)|min-height|margin-left): (?<px>[0-9.]+)px"));
    QString out;
    qsizetype from = 0;
    for (auto found = size.globalMatch(sheet); found.hasNext();) {
        const QRegularExpressionMatch one = found.next();
        out += sheet.mid(from, one.capturedStart("px") - from);
        const double px = one.captured("px").toDouble();
        // Qt reads whole pixels only, and leaves out any other size without a word.
        out +=
            QString::number(qRound(one.hasCaptured("letters") ? panelPixels(px) : px * boxScale()));
        from = one.capturedEnd("px");
    }
    return out + sheet.mid(from);
}

QPalette chromePalette(Theme theme) {
    QPalette p;
    const auto set = [&](QPalette::ColorRole role, Tone tone) {
        p.setColor(role, colour(tone, theme));
    };
    set(QPalette::Window, Tone::Panel);
    set(QPalette::WindowText, Tone::Ink);
    set(QPalette::Base, Tone::Panel);
    set(QPalette::AlternateBase, Tone::Canvas);
    set(QPalette::Text, Tone::Ink);
    set(QPalette::Button, Tone::Panel);
    set(QPalette::ButtonText, Tone::Ink);
    set(QPalette::Highlight, Tone::Leader);
    set(QPalette::HighlightedText, Tone::Canvas);
    set(QPalette::PlaceholderText, Tone::InkFaint);
    set(QPalette::ToolTipBase, Tone::Ink);
    set(QPalette::ToolTipText, Tone::Canvas);
    set(QPalette::Light, Tone::Panel);
    set(QPalette::Midlight, Tone::Line);
    set(QPalette::Mid, Tone::Border);
    set(QPalette::Dark, Tone::InkSoft);
    set(QPalette::Link, Tone::Leader);
    p.setColor(QPalette::Disabled, QPalette::Text, colour(Tone::InkFaint, theme));
    p.setColor(QPalette::Disabled, QPalette::ButtonText, colour(Tone::InkFaint, theme));
    return p;
}

class ChangeWatcher final : public QObject {
public:
    ChangeWatcher(QWidget* widget, QEvent::Type type, std::function<void()> changed)
        : QObject(widget), type_(type), changed_(std::move(changed)) {
        widget->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == type_) changed_();
        return false;
    }

private:
    QEvent::Type type_;
    std::function<void()> changed_;
};

} // namespace

void applyPanelLook(Theme theme, double textScale, bool presenting) {
    setPanelScale(textScale * (presenting ? presentingScale : 1));
    qApp->setPalette(chromePalette(theme));
    // Qt polishes every widget again, even for the sheet that it has.
    if (const QString sheet = chromeStyleSheet(theme); sheet != qApp->styleSheet())
        qApp->setStyleSheet(sheet);
    // With a style sheet, Qt gives menus and lists the system's fonts again.
    qApp->setFont(panelFont(13));
}

void onStyleChange(QWidget* widget, std::function<void()> restyle) {
    restyle();
    new ChangeWatcher(widget, QEvent::StyleChange, [=, sheet = qApp->styleSheet()]() mutable {
        if (std::exchange(sheet, qApp->styleSheet()) != qApp->styleSheet())
            QMetaObject::invokeMethod(widget, restyle, Qt::QueuedConnection);
    });
}

void onLanguageChange(QWidget* widget, std::function<void()> retranslate) {
    new ChangeWatcher(widget, QEvent::LanguageChange, std::move(retranslate));
}

void setStyleFlag(QWidget* widget, const char* property, bool on) {
    if (widget->property(property).toBool() == on) return;
    widget->setProperty(property, on);
    widget->style()->polish(widget);
    QEvent changed(QEvent::StyleChange); // Buttons cache their size hints.
    QCoreApplication::sendEvent(widget, &changed);
}

// The style sheet's separators have no words.
void addHeading(QMenu& menu, const QString& text) {
    if (!menu.isEmpty()) menu.addSeparator();
    auto* words = newNamed<QLabel>("menuHeading", shownAsIs(text), &menu);
    auto* line = new QWidgetAction(&menu);
    line->setDefaultWidget(words);
    line->setText(text); // for assistive tools
    line->setEnabled(false);
    menu.addAction(line);
}

Theme systemTheme() {
    // The style's own palette, not the one that was set on the application.
    static const QPalette desktop = QGuiApplication::palette();
    return desktop.color(QPalette::Window).lightness() < 128 ? Theme::Dark : Theme::Light;
}

} // namespace maqueta::views
