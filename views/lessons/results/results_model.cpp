#include "views/lessons/results/results_model.h"

#include "views/lessons/lesson_words.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QFileInfo>

namespace maqueta::views {

void ResultsModel::reset(std::shared_ptr<const lessons::Lesson> lesson) {
    using Kind = ResultsColumn::Kind;
    beginResetModel();
    lesson_ = std::move(lesson);
    grades_.clear();
    columns_.clear();
    numbers_.clear();
    if (lesson_) {
        const auto append = [this](Kind kind, std::size_t times = 1) {
            for (std::size_t i = 0; i < times; ++i) columns_.push_back({kind, i});
        };
        append(Kind::Name);
        append(Kind::Goal, lesson_->exercise->goals.size());
        append(Kind::Rule, lesson_->exercise->rules.size());
        append(Kind::Questions, lessons::questionsOf(*lesson_).empty() ? 0 : 1);
        for (const Kind kind : {Kind::Grade, Kind::Hints, Kind::Minutes, Kind::Run, Kind::Play})
            append(kind);
    }
    count();
    endResetModel();
}

void ResultsModel::add(std::vector<lessons::Grade> grades) {
    for (lessons::Grade& one : grades) {
        const int row = int(lessons::rowOf(grades_, one));
        if (row < rowCount()) {
            lessons::joinRow(grades_[std::size_t(row)], std::move(one));
            Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1));
            continue;
        }
        beginInsertRows({}, row, row);
        grades_.push_back(std::move(one));
        endInsertRows();
    }
    count();
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

// In the order of the alphabet a number would give its name away.
void ResultsModel::numberFiles(QStringList files) {
    std::ranges::sort(files, {}, [](const QString& file) { return qHash(file); });
    for (const QString& file : std::as_const(files))
        numbers_.try_emplace(file.toStdString(), int(numbers_.size()) + 1);
}

void ResultsModel::hideNames(bool hidden) {
    hidden_ = hidden;
    retell();
}

void ResultsModel::setMaximum(double maximum) {
    maximum_ = maximum;
    retell();
}

void ResultsModel::retell() {
    if (columns_.empty()) return;
    if (!grades_.empty()) Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

void ResultsModel::count() {
    ticks_.assign(columns_.size(), 0);
    twins_ = lessons::twinsOf(grades_);
    judged_ = 0;
    longest_ = {};
    for (int row = 0; row < rowCount(); ++row) {
        if (grade(row).error) continue;
        ++judged_;
        longest_ = std::max(longest_, grade(row).end - grade(row).turn);
        for (int at = 0; at < columnCount(); ++at)
            if (verdictOf(row, at) == GoalStatus::Met) ++ticks_[std::size_t(at)];
    }
}

QString ResultsModel::nameOf(int row) const {
    // A student's older files have numbers too, and must leave no gaps.
    const auto comesBefore = [&](const lessons::Grade& other) {
        return numbers_.at(other.file) < numbers_.at(grade(row).file);
    };
    if (hidden_) return tr("No. %1").arg(1 + std::ranges::count_if(grades_, comesBefore));
    const QString name = toQString(lessons::nameOf(grade(row))).simplified();
    return name.isEmpty() ? fileOf(row) : name;
}

QString ResultsModel::fileOf(int row) const {
    if (hidden_) return {};
    // Moodle has the student's name in the folder, so only the folders that all share are left out.
    const std::string& path = grade(row).file;
    std::string_view shared = path;
    if (!numbers_.empty())
        for (const std::string& other : {numbers_.begin()->first, numbers_.rbegin()->first})
            shared = {shared.begin(), std::ranges::mismatch(shared, other).in1};
    return toQString(path.substr(shared.rfind('/') + 1));
}

QString ResultsModel::reasonOf(int row) const {
    const lessons::Grade& one = grade(row);
    if (!one.error) return {};
    QString why = errorText({.message = one.error->message, .sentence = one.error->sentence});
    const QString path = toQString(one.file);
    if (hidden_)
        for (const QString& name : {path, QFileInfo(path).fileName()})
            why.replace(name, QStringLiteral("…"));
    const QString lead = ResultsText::tr("not checked");
    return why.startsWith(lead, Qt::CaseInsensitive) ? why : lead + ": " + why;
}

QStringList ResultsModel::remarksOf(int row) const {
    const auto twin = row < std::ssize(twins_) ? twins_[std::size_t(row)] : std::nullopt;
    QStringList out;
    for (const base::Sentence& remark : lessons::remarksOn(
             grade(row), hidden_ ? "…" : grade(row).name, twin ? &grades_[*twin] : nullptr,
             twin ? nameOf(int(*twin)).toStdString() : ""))
        out << sentenceText(remark).simplified();
    return out;
}

lessons::Student::Platform ResultsModel::gradebook() const {
    for (const lessons::Grade& one : grades_)
        if (!one.student.id.empty()) return one.student.platform;
    return {};
}

GoalStatus ResultsModel::verdictOf(int row, int at) const {
    const lessons::Grade& one = grade(row);
    const auto [kind, index] = column(at);
    if (one.error || !column(at).hasVerdicts()) return GoalStatus::None;
    if (kind == ResultsColumn::Kind::Rule)
        return lessons::brokeRule(one, index) ? GoalStatus::Broken : GoalStatus::Met;
    if (kind == ResultsColumn::Kind::Goal && !one.goals[index].wasAsked) return GoalStatus::None;
    const bool met = kind == ResultsColumn::Kind::Goal
                         ? one.goals[index].met
                         : lessons::rightAnswers(one) == one.answers.size();
    return met ? GoalStatus::Met : GoalStatus::NotMet;
}

qint64 ResultsModel::valueOf(int row, int at) const {
    const lessons::Grade& one = grade(row);
    switch (column(at).kind) {
    case ResultsColumn::Kind::Questions: return qint64(lessons::rightAnswers(one));
    case ResultsColumn::Kind::Grade: return one.percent;
    case ResultsColumn::Kind::Hints: return std::ssize(one.hints);
    case ResultsColumn::Kind::Minutes: return (one.end - one.turn).ns;
    case ResultsColumn::Kind::Run: return std::ssize(one.steps);
    default: return verdictOf(row, at) == GoalStatus::Met ? 1 : 0;
    }
}

QString ResultsModel::titleOf(int at) const {
    using Kind = ResultsColumn::Kind;
    switch (const auto [kind, index] = column(at); kind) {
    case Kind::Name: return tr("Submission");
    case Kind::Goal: return goalText(lesson_->exercise->goals[index]).simplified();
    case Kind::Rule: return goalText(lesson_->exercise->rules[index]).simplified();
    case Kind::Questions:
        return lessons::questionsOf(*lesson_).size() == 1 ? tr("Question") : tr("Questions");
    case Kind::Grade: return tr("Grade");
    case Kind::Hints: return tr("Hints");
    case Kind::Minutes: return tr("Minutes");
    case Kind::Run: return tr("What happened, in order");
    case Kind::Play: break;
    }
    return tr("Replay");
}

int ResultsModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(grades_.size());
}

int ResultsModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(columns_.size());
}

QString ResultsModel::shown(int row, int at) const {
    using Kind = ResultsColumn::Kind;
    const lessons::Grade& one = grade(row);
    const Kind kind = column(at).kind;
    if (kind == Kind::Name) return nameOf(row);
    if (one.error) return {};
    if (kind == Kind::Grade) return shownLocale().toString(lessons::pointsOf(one, maximum_));
    if (kind == Kind::Hints) return QString::number(one.hints.size());
    if (kind == Kind::Minutes) return QString::number(qRound((one.end - one.turn).seconds() / 60));
    const std::size_t right = lessons::rightAnswers(one);
    if (kind == Kind::Questions && right > 0 && right < one.answers.size())
        return QStringLiteral("%1/%2").arg(right).arg(one.answers.size());
    return {};
}

QString ResultsModel::spoken(int row, int at) const {
    using Kind = ResultsColumn::Kind;
    const lessons::Grade& one = grade(row);
    const auto [kind, index] = column(at);
    if (kind == Kind::Name) {
        const QString text = nameOf(row) + ": " + (one.error ? reasonOf(row) : standingOf(one));
        return (QStringList(text) + remarksOf(row)).join('\n');
    }
    if (one.error) return reasonOf(row);
    const GoalStatus verdict = verdictOf(row, at);
    switch (kind) {
    case Kind::Goal:
        if (verdict == GoalStatus::Met) return tr("met");
        if (one.goals[index].now.empty()) return tr("not met");
        return tr("not met") + ": " + sentenceText(one.goals[index].now);
    case Kind::Rule: return verdict == GoalStatus::Met ? tr("kept") : tr("broken");
    case Kind::Questions:
        return tr("%1 of %2 right").arg(lessons::rightAnswers(one)).arg(one.answers.size());
    case Kind::Minutes: return tr("%1 min on the cluster's clock").arg(shown(row, at));
    case Kind::Run:
        return tr("Actions: %1. Times of errors: %2.")
            .arg(one.steps.size())
            .arg(one.breaches.size());
    case Kind::Play: return tr("Play");
    default: return shown(row, at);
    }
}

QVariant ResultsModel::data(const QModelIndex& cell, int role) const {
    const int row = cell.row(), at = cell.column();
    if (!cell.isValid()) return {};
    if (role == Qt::DisplayRole) return shown(row, at);
    if (role == Qt::AccessibleTextRole) return spoken(row, at);
    if (role != Qt::ToolTipRole) return {};
    return paragraphAsIs((spoken(row, at) + '\n' + (at == 0 ? fileOf(row) : QString())).trimmed());
}

QVariant ResultsModel::headerData(int at, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || at < 0 || at >= columnCount()) return {};
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole && role != Qt::ToolTipRole)
        return {};
    QString text = titleOf(at);
    const auto [kind, index] = column(at);
    const QString number = QString::number(index + 1);
    if (kind == ResultsColumn::Kind::Goal) text = tr("Goal %1: %2").arg(number, text);
    if (kind == ResultsColumn::Kind::Rule) text = tr("Rule %1: %2").arg(number, text);
    if (role != Qt::DisplayRole && column(at).hasVerdicts())
        text += '\n' + tr("%1 of %2").arg(ticksIn(at)).arg(judged_);
    return role == Qt::ToolTipRole ? paragraphAsIs(text) : text;
}

ResultsOrder::ResultsOrder(ResultsModel* results, QObject* parent)
    : QSortFilterProxyModel(parent), results_(results), names_(shownLocale()) {
    names_.setNumericMode(true);
    names_.setCaseSensitivity(Qt::CaseInsensitive);
    setSourceModel(results);
    // The columns of one exercise mean nothing in the next.
    connect(results, &QAbstractItemModel::modelReset, this, [this] {
        filter_.reset();
        sortBy(byNeed);
    });
}

void ResultsOrder::sortBy(int column, bool descending) {
    column_ = column;
    descending_ = descending;
    invalidate();
    if (columnCount() > 0) sort(0);
}

void ResultsOrder::setFilter(std::optional<lessons::Trouble> trouble) {
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    beginFilterChange();
    filter_ = std::move(trouble);
    endFilterChange(Direction::Rows);
#else
    filter_ = std::move(trouble);
    invalidateRowsFilter();
#endif
}

bool ResultsOrder::lessThan(const QModelIndex& left, const QModelIndex& right) const {
    const int a = left.row(), b = right.row();
    const lessons::Grade &one = results_->grade(a), &other = results_->grade(b);
    const auto byName = [&] { return names_.compare(results_->nameOf(a), results_->nameOf(b)); };
    if (column_ > 0 && one.error.has_value() != other.error.has_value()) return !one.error;
    qint64 order = 0;
    if (column_ == 0) order = byName();
    if (column_ > 0) order = results_->valueOf(a, column_) - results_->valueOf(b, column_);
    if (order != 0) return (order < 0) != descending_;
    order = lessons::placeForHelp(one) - lessons::placeForHelp(other);
    if (order == 0) order = byName();
    return order != 0 ? order < 0 : one.file < other.file;
}

bool ResultsOrder::filterAcceptsRow(int row, const QModelIndex&) const {
    return !filter_ || filter_->concerns(results_->grade(row));
}

} // namespace maqueta::views
