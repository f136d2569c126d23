// The model has a row for each grade, in the order in which they came. ResultsOrder sorts and
// filters them.
//
// The default order is: fewer goals, more broken rules, unchecked files, then those who solved it.
// Names break ties.
#pragma once

#include "views/lessons/results/results_look.h"
#include "views/lessons/results/results_words.h"

#include <QCollator>
#include <QSortFilterProxyModel>

namespace maqueta::views {

struct ResultsColumn {
    // With an underlying type here, lupdate 6.8 loses the namespace of the class below.
    enum class Kind { Name, Goal, Rule, Questions, Grade, Hints, Minutes, Run, Play };
    Kind kind = Kind::Name;
    std::size_t index = 0; // Index into the goals or the rules.

    bool hasVerdicts() const {
        return kind == Kind::Goal || kind == Kind::Rule || kind == Kind::Questions;
    }
};

class ResultsModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;

    // Forgets all grades. The lesson is an exercise, or null.
    void reset(std::shared_ptr<const lessons::Lesson> lesson);
    // The grade of a file or a student that has a row joins that row.
    void add(std::vector<lessons::Grade> grades);
    // Gives each file the number that stands for it while names are hidden. The order is that of a
    // hash, because the alphabet would give the names away. The CSV always has the names.
    void numberFiles(QStringList files);
    void hideNames(bool hidden);
    void setMaximum(double maximum);
    void retell(); // Every text may have changed.

    const lessons::Lesson* lesson() const { return lesson_.get(); }
    const std::vector<lessons::Grade>& grades() const { return grades_; }
    const lessons::Grade& grade(int row) const { return grades_[std::size_t(row)]; }
    const ResultsColumn& column(int index) const { return columns_[std::size_t(index)]; }
    bool namesHidden() const { return hidden_; }
    double maximum() const { return maximum_; }
    QString nameOf(int row) const;
    QString fileOf(int row) const; // Empty while names are hidden.
    QString reasonOf(int row) const;
    QStringList remarksOf(int row) const;
    // The platform whose gradebook can import these grades, if any.
    lessons::Student::Platform gradebook() const;
    GoalStatus verdictOf(int row, int column) const;
    // The rows of a column are sorted by this number.
    qint64 valueOf(int row, int column) const;
    QString titleOf(int column) const; // The heading without its number and count.
    int ticksIn(int column) const { return ticks_[std::size_t(column)]; }
    int judged() const { return judged_; }
    sim::Duration longest() const { return longest_; }

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void count();
    QString shown(int row, int column) const;
    QString spoken(int row, int column) const;

    std::shared_ptr<const lessons::Lesson> lesson_;
    std::vector<lessons::Grade> grades_;
    std::vector<ResultsColumn> columns_;
    std::vector<int> ticks_;
    std::vector<std::optional<std::size_t>> twins_;
    std::map<std::string, int> numbers_;
    sim::Duration longest_;
    int judged_ = 0;
    bool hidden_ = false;
    double maximum_ = lessons::usualMaximum;
};

class ResultsOrder final : public QSortFilterProxyModel {
public:
    static constexpr int byNeed = -1;

    ResultsOrder(ResultsModel* results, QObject* parent);

    void sortBy(int column, bool descending = false);
    int sortedBy() const { return column_; }
    bool descending() const { return descending_; }
    void setFilter(std::optional<lessons::Trouble> trouble);
    const std::optional<lessons::Trouble>& filter() const { return filter_; }

protected:
    bool lessThan(const QModelIndex& left, const QModelIndex& right) const override;
    bool filterAcceptsRow(int row, const QModelIndex& parent) const override;

private:
    const ResultsModel* results_;
    QCollator names_;
    std::optional<lessons::Trouble> filter_;
    int column_ = byNeed;
    bool descending_ = false;
};

} // namespace maqueta::views
