#include "app/window/preferences/preferences_dialog.h"

#include "app/window/dialogs/common.h"
#include "views/chrome/chrome.h"
#include "views/style/file_names.h"

#include <QAction>
#include <QEvent>
#include <QLocale>
#include <QSignalBlocker>

namespace maqueta::app {

PreferencesDialog::PreferencesDialog(Preferences& preferences, QWidget* parent)
    : QDialog(parent)
    , preferences_(preferences)
    , form_(new QFormLayout)
    , language_(new QComboBox(this))
    , theme_(new QComboBox(this))
    , presenting_(new QComboBox(this))
    , motion_(new QComboBox(this))
    , text_(new QSpinBox(this))
    , memory_(new QWidget(this))
    , budget_(new QSpinBox(memory_))
    , used_(views::newNamed<QLabel>("soft", memory_))
    , autosave_(views::plainLabel("soft", this, true)) {
    setMinimumWidth(460);
    QBoxLayout* layout = setUpDialog(this, "preferences", 16);
    form_->setHorizontalSpacing(18);
    form_->setVerticalSpacing(10);
    views::newRow(memory_, {}, 12, {budget_, {used_, 1}});
    text_->setRange(Preferences::smallestText, Preferences::largestText);
    text_->setSingleStep(10);
    text_->setSuffix(QStringLiteral(" %"));
    text_->setKeyboardTracking(false); // not while somebody types
    budget_->setRange(Preferences::leastBudget, Preferences::mostBudget);
    budget_->setSingleStep(64);
    budget_->setSuffix(QStringLiteral(" MiB"));
    budget_->setKeyboardTracking(false); // not while somebody types
    for (QWidget* field :
         std::initializer_list<QWidget*>{language_, text_, theme_, presenting_, motion_, memory_})
        form_->addRow(new QLabel(this), field);
    views::addItems(layout, {form_, autosave_, closeButton(this)});
    language_->addItem(QStringLiteral("English"), QStringLiteral("en"));
    language_->addItem(QStringLiteral("Español"), QStringLiteral("es"));
    retranslate();
    connect(language_, &QComboBox::activated, this,
            [this](int row) { preferences_.setLanguage(language_->itemData(row).toString()); });
    connect(theme_, &QComboBox::activated, this, [this](int row) {
        preferences_.setTheme(static_cast<ThemeChoice>(row));
        Q_EMIT changed();
    });
    connect(presenting_, &QComboBox::activated, this, [this](int row) {
        preferences_.setPresentingTheme(static_cast<ThemeChoice>(row));
        Q_EMIT changed();
    });
    text_->setValue(preferences_.textSize());
    connect(text_, &QSpinBox::valueChanged, this, [this](int percent) {
        preferences_.setTextSize(percent);
        Q_EMIT changed();
    });
    budget_->setValue(preferences_.memoryBudget());
    connect(budget_, &QSpinBox::valueChanged, this, [this](int mebibytes) {
        preferences_.setMemoryBudget(mebibytes);
        Q_EMIT changed();
    });
    connect(motion_, &QComboBox::activated, this, [this](int row) {
        preferences_.setMotion(static_cast<MotionChoice>(row));
        Q_EMIT changed();
    });
    views::onLanguageChange(this, [this] { retranslate(); });
}

void PreferencesDialog::addSwitch(QAction* action) {
    auto* box = new QCheckBox(this);
    const auto follow = [=] {
        box->setText(action->text());
        box->setChecked(action->isChecked());
        box->setEnabled(action->isEnabled());
    };
    follow();
    connect(action, &QAction::changed, box, follow);
    connect(box, &QCheckBox::clicked, action, &QAction::trigger);
    form_->addRow(box);
}

void PreferencesDialog::retranslate() {
    setWindowTitle(tr("Preferences"));
    const auto name = [this](QWidget* field, const QString& text) {
        auto* label = qobject_cast<QLabel*>(form_->labelForField(field));
        if (label) label->setText(text);
        field->setAccessibleName(text);
    };
    name(language_, tr("Language"));
    name(text_, tr("Text size"));
    name(theme_, tr("Theme"));
    name(presenting_, tr("Theme when presenting"));
    name(motion_, tr("Motion"));
    name(memory_, tr("Memory for going back"));
    budget_->setAccessibleName(memory_->accessibleName());
    setMemoryUsed(memoryUsed_);
    const QStringList themes{tr("System default"), tr("Light"), tr("Dark")};
    const auto fill = [](QComboBox* box, const QStringList& entries, int row) {
        const QSignalBlocker quiet(box);
        box->clear();
        box->addItems(entries);
        box->setCurrentIndex(row);
    };
    fill(theme_, themes, static_cast<int>(preferences_.theme()));
    fill(presenting_, themes, static_cast<int>(preferences_.presentingTheme()));
    fill(motion_, {tr("System default"), tr("Full"), tr("Reduced: short fades")},
         static_cast<int>(preferences_.motion()));
    language_->setCurrentIndex(language_->findData(preferences_.language()));
    autosave_->setText(tr("What was changed is kept within seconds in %1, never over your own "
                          "file, and offered again after a crash.")
                           .arg(views::shownPath(preferences_.folder())));
}

void PreferencesDialog::setMemoryUsed(std::size_t bytes) {
    memoryUsed_ = bytes;
    used_->setText(
        tr("%1 MiB in use")
            .arg(QLocale(preferences_.language()).toString(double(bytes) / (1 << 20), 'f', 1)));
}

} // namespace maqueta::app
