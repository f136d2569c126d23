// The fields of the export dialog: the format, what of the cluster, and how it is drawn. They offer
// only what goes together, and begin with what was chosen last.
#pragma once

#include "app/picture/film.h"
#include "app/window/dialogs/embed_choice.h"
#include "app/window/dialogs/export_choices.h"
#include "app/window/preferences/preferences.h"
#include "views/export/picture_export.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QSpinBox>

#include <functional>
#include <memory>

namespace maqueta::app {

// What a person has called the figures of one document. That of the application is in its side
// file.
using FigureTitles = QMap<std::pair<cluster::Subject, views::Figure>, QString>;

// What the window shows when somebody asks for a picture of it.
struct ExportScene {
    std::shared_ptr<const views::ExportSource> source;
    QVector<views::Part> selected;
    QRectF view;             // what is in sight, in units of the scene
    double wider = 1;        // LayoutOptions::wider of that view
    diagram::Room room = {}; // That view was laid out for this room.
    double zoom = 1;         // of the view
    views::Theme theme = views::Theme::Light;
    cluster::Subject subject = cluster::Subject::ControlPlane;
    QString name = {}; // The document is called so.
    FigureTitles titles = {};
    bool hasLesson = false; // A lesson is shown or being recorded.
    bool wantsStoryboard = false;
    views::CanvasChoices choices = {};
};

class ExportFields : public QWidget {
    Q_OBJECT

public:
    using SideFileOf = std::function<application::SideFile()>;

    // `sideFile` returns the corrections of the figure. It is not called before follow().
    ExportFields(Preferences& preferences, ExportScene scene, SideFileOf sideFile, QWidget* parent);

    views::PictureFormat format() const;
    views::PictureOptions options() const;
    FilmOptions film() const;
    bool wantsLesson() const { return what() == What::Lesson; }
    bool canCopy() const;
    bool correctsFigure() const {
        return what() == What::Figure && subject() == cluster::Subject::Application;
    }
    views::FigureOptions applicationFigure() const;
    const FigureTitles& titles() const { return titles_; }

    QLineEdit& titleField() { return *title_; }
    EmbedChoice& embedChoice() { return *embed_; }
    void chooseOverview() { detail_->setCurrentIndex(int(application::Detail::Overview)); }
    void keepFoundTitle();
    void forgetTitleOfApplication();
    void showSettingsOfSideFile();
    void follow(const QObject* field = nullptr); // That has changed. It then emits changed().
    void remember();

Q_SIGNALS:
    void changed(bool keepsLayout);
    void titleChanged();

private:
    using What = ExportForm;

    void addRows();
    void addField(const QString& name, QWidget* field);
    void connectFields();
    void fill();
    void recall();
    void recallForFormat();
    bool isWebPage() const { return format() == views::PictureFormat::Html; }
    bool hasStory() const;
    QString unknownStoryText() const;
    What what() const;
    bool isFigure() const;
    bool isPresented() const;
    bool showsLiveFigure() const;
    cluster::Subject subject() const;
    views::Figure kind() const;
    views::FigureOptions figure() const;
    void showRows();
    void offerSubjects();
    void offerWhat();

    Preferences& preferences_;
    const ExportScene scene_;
    SideFileOf sideFile_;
    QFormLayout* form_;
    QComboBox* format_;
    QComboBox* subject_;
    QComboBox* what_;
    QLineEdit* title_;
    QComboBox* page_;
    QComboBox* detail_;
    QCheckBox* problems_;
    QCheckBox* titled_;
    QCheckBox* foot_;
    QCheckBox* split_;
    QCheckBox* wholeStory_;
    QCheckBox* fromAction_;
    QListWidget* namespaces_;
    QComboBox* theme_;
    QComboBox* scale_;
    QSpinBox* length_;
    QCheckBox* stateless_;
    QCheckBox* transparent_;
    QCheckBox* legend_;
    QCheckBox* caption_;
    EmbedChoice* embed_;
    FigureTitles titles_ = scene_.titles;
    views::Page applicationPage_ = views::Page::A4, otherPage_ = views::Page::A4;
    bool wasWebPage_ = false;
};

} // namespace maqueta::app
