// Before a picture leaves the window: in which format, what of the cluster, and how it is drawn,
// with a preview of just that. What was chosen last is chosen the next time.
//
// It shows the moment at which it was opened, whatever the film does meanwhile.
#pragma once

#include "app/picture/film.h"
#include "app/window/dialogs/embed_choice.h"
#include "app/window/dialogs/export_choices.h"
#include "app/window/dialogs/export_preview.h"
#include "app/window/figure/corrections_bar.h"
#include "app/window/preferences/preferences.h"
#include "views/export/picture_export.h"
#include <QPushButton>

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QSpinBox>
#include <QTimer>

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

class ExportDialog : public QDialog {
    Q_OBJECT

public:
    ExportDialog(Preferences& preferences, Session& session, ExportScene scene, QWidget* parent);

    views::PictureFormat format() const;
    views::PictureOptions options() const;
    FilmOptions film() const;
    bool wantsLesson() const { return what() == What::Lesson; }

    const FigureTitles& titles() const { return titles_; }
    application::SideFile corrections() const { return applicationFigure().corrections(); }

    void accept() override;

Q_SIGNALS:
    void copyWanted();
    void saveWanted(); // The simulation, with its corrections.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    using What = ExportForm;

    void addField(const QString& name, QWidget* field);
    QWidget* makeButtons();
    void connectCorrections();
    void connectSaving(Session& session);
    void takeCorrection();
    void keepCorrections();
    void showDocumentsFigure();
    void showSettingsOfSideFile();
    void saveSideFile();
    void remember();
    void fill();
    void recall();
    void recallForFormat();
    bool isWebPage() const { return format() == views::PictureFormat::Html; }
    bool hasStory() const;
    QString unknownStoryText() const;
    What what() const;
    bool isFigure() const;
    bool isPresented() const;
    cluster::Subject subject() const;
    views::Figure kind() const;
    views::FigureOptions applicationFigure() const;
    views::FigureOptions figure() const;
    void changed();
    void showRows();
    void offerSubjects();
    void offerWhat();
    void showPreview();

    Preferences& preferences_;
    const ExportScene scene_;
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
    ExportPreview* preview_;
    CorrectionsBar* corrections_;
    QPushButton* copy_ = nullptr;
    FigureTitles titles_ = scene_.titles;
    views::Page applicationPage_ = views::Page::A4, otherPage_ = views::Page::A4;
    // What corrections() was when it last agreed with the document. Empty while fields are filled
    // in.
    std::optional<application::SideFile> kept_;
    bool wasWebPage_ = false;
    QTimer later_; // a preview is drawn once nothing changes any more
};

} // namespace maqueta::app
