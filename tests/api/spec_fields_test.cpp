// No field of a spec is ignored in silence: a reader reads it, or api/treatment.cpp lists it, or
// it is of a later version and gets a remark by itself. The test walks the readers' lists of fields
// and the schema side by side.
#include "api/kinds/attachments.h"
#include "api/kinds/limit_range.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/network/service.h"
#include "api/kinds/resource_quota.h"
#include "api/kinds/volumes.h"
#include "api/kinds/workloads/apps.h"
#include "api/kinds/workloads/autoscaling.h"
#include "api/kinds/workloads/batch.h"
#include "api/schema/schema.h"
#include "api/treatment.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;
using namespace maqueta::api;

namespace {

// Code of its own reads these fields, so they stand in no list that the test could walk.
constexpr FieldTreatment readByHand[] = {
    // codec/special.cpp
    {"DeploymentSpec", "strategy"},
    {"DeploymentStrategy", "type rollingUpdate"},
    {"RollingUpdateDeployment", "maxSurge maxUnavailable"},
    {"NodeSpec", "podCIDRs"},
    // admission/
    {"PodSpec", "serviceAccountName serviceAccount automountServiceAccountToken runtimeClassName"},
    // custom/, discovery.cpp and http/
    {"CustomResourceDefinitionSpec", "group names scope versions conversion preserveUnknownFields"},
    {"CustomResourceDefinitionNames", "plural singular shortNames kind listKind categories"},
    {"CustomResourceDefinitionVersion",
     "name served storage schema subresources additionalPrinterColumns deprecated "
     "deprecationWarning selectableFields"},
    {"CustomResourceConversion", "strategy"},
    {"SelectableField", "jsonPath"},
    {"CustomResourceValidation", "openAPIV3Schema"},
    {"CustomResourceSubresources", "status scale"},
    {"CustomResourceSubresourceScale", "specReplicasPath statusReplicasPath labelSelectorPath"},
    {"CustomResourceColumnDefinition", "name type format description priority jsonPath"},
};

using FieldIds = std::set<QString>; // An id is "JobSpec.backoffLimit".

QString idOf(std::string_view record, std::string_view field) {
    return QString::fromStdString(std::string(record).append(".").append(field));
}

FieldIds idsOf(const FieldTreatment& row) {
    FieldIds ids;
    for (const QString& field : QString::fromStdString(std::string(row.fields)).split(' '))
        ids.insert(idOf(row.record, field.toStdString()));
    return ids;
}

// An object, or a template of one, has metadata and a status beside the spec.
bool isOutsideSpec(const schema::Struct& record, std::string_view field) {
    return record.find("metadata") && field != "spec";
}

// Notes which fields of the schema a list of fields names.
class FieldLister {
public:
    FieldLister(const schema::Struct& record, FieldIds& ids) : record_(record), ids_(ids) {}

    template <class T>
    void operator()(FieldName name, T& value) {
        if (!name.path) return;
        const schema::Struct* record = &record_;
        for (const QString& part : QString(name.path).split('.')) {
            const std::string step = part.toStdString();
            if (!record || isOutsideSpec(*record, step)) return;
            ids_.insert(idOf(record->name, step));
            const schema::Field* field = record->find(step);
            record = field ? field->record : nullptr;
        }
        if (!record) return;
        if (name.form == FieldName::Form::Wrapped) ids_.insert(idOf(record->name, "name"));
        FieldLister(*record, ids_).enter(value);
    }
    void flags(FieldName first, bool& one, FieldName second, bool& other) {
        (*this)(first, one);
        (*this)(second, other);
    }
    void rest(const char*, base::JsonRef&) {}

    template <class T>
    void enter(T& value) {
        if constexpr (requires { fields(*this, value); }) {
            fields(*this, value);
        } else if constexpr (requires { value.parse(); }) {
            auto parsed = value.parse();
            enter(parsed);
        }
    }
    template <class T>
    void enter(std::vector<T>& all) {
        enter(all.emplace_back());
    }
    template <class T>
    void enter(std::optional<T>&) {
        T value{};
        enter(value);
    }
    template <class T>
    void enter(sim::Cow<T>& shared) {
        enter(shared.write());
    }

private:
    const schema::Struct& record_;
    FieldIds& ids_;
};

template <class Reader>
void addReader(FieldIds& ids, const schema::Struct* record) {
    Reader reader;
    FieldLister(*record, ids).enter(reader);
}

FieldIds fieldsRead() {
    using schema::structOf;
    FieldIds ids;
    addReader<Pod>(ids, structOf(Kind::Pod));
    addReader<Node>(ids, structOf(Kind::Node));
    addReader<Namespace>(ids, structOf(Kind::Namespace));
    addReader<Lease>(ids, structOf(Kind::Lease));
    addReader<Deployment>(ids, structOf(Kind::Deployment));
    addReader<ReplicaSet>(ids, structOf(Kind::ReplicaSet));
    addReader<ReplicationController>(ids, structOf(Kind::ReplicationController));
    addReader<StatefulSet>(ids, structOf(Kind::StatefulSet));
    addReader<DaemonSet>(ids, structOf(Kind::DaemonSet));
    addReader<Job>(ids, structOf(Kind::Job));
    addReader<CronJob>(ids, structOf(Kind::CronJob));
    addReader<HorizontalPodAutoscaler>(ids, structOf(Kind::HorizontalPodAutoscaler));
    addReader<PodDisruptionBudget>(ids, structOf(Kind::PodDisruptionBudget));
    addReader<ResourceQuota>(ids, structOf(Kind::ResourceQuota));
    addReader<LimitRange>(ids, structOf(Kind::LimitRange));
    addReader<Service>(ids, structOf(Kind::Service));
    addReader<Ingress>(ids, structOf(Kind::Ingress));
    addReader<IngressClass>(ids, structOf(Kind::IngressClass));
    addReader<NetworkPolicy>(ids, structOf(Kind::NetworkPolicy));
    addReader<PersistentVolumeClaim>(ids, structOf(Kind::PersistentVolumeClaim));
    addReader<PersistentVolume>(ids, structOf(Kind::PersistentVolume));
    addReader<VolumeAttachment>(ids, structOf(Kind::VolumeAttachment));
    addReader<CsiDriver>(ids, structOf(Kind::CSIDriver));
    addReader<CsiNode>(ids, structOf(Kind::CSINode));
    addReader<PodSpecRest>(ids, &schema::structNamed("PodSpec"));
    addReader<ContainerRest>(ids, &schema::structNamed("Container"));
    addReader<ContainerRest>(ids, &schema::structNamed("EphemeralContainer"));
    addReader<Probe>(ids, &schema::structNamed("Probe"));
    for (const FieldTreatment& row : readByHand) ids.merge(idsOf(row));
    return ids;
}

// Compares the schema with what is read and with what the rows list.
class SpecAudit {
public:
    SpecAudit(FieldIds read, std::span<const FieldTreatment> rows) : read_(std::move(read)) {
        for (const FieldTreatment& row : rows)
            for (const QString& id : idsOf(row)) {
                listed_.insert(id);
                if (!row.matters && row.names == Kind::Other && read_.contains(id))
                    faults << id + " is read and listed as ignored";
            }
        for (const KindInfo& kind : allKinds()) {
            const schema::Struct* record = schema::structOf(kind.kind);
            if (!record) continue;
            collect(*record);
            if (treatmentOf(kind.kind).treatment != Treatment::Stored) check(*record);
        }
        for (const FieldIds* ids : {&read_, &listed_})
            for (const QString& id : *ids)
                if (!existing_.contains(id)) faults << id + " does not exist";
    }

    QStringList faults;

private:
    void collect(const schema::Struct& record) {
        if (!collected_.insert(&record).second) return;
        for (const schema::Field& field : record.fields) {
            existing_.insert(idOf(record.name, field.name));
            if (field.record) collect(*field.record);
        }
    }
    void check(const schema::Struct& record) {
        // The schema of a custom resource is a language of its own, and no setting.
        if (record.name == "JSONSchemaProps" || !checked_.insert(&record).second) return;
        for (const schema::Field& field : record.fields) {
            if (isOutsideSpec(record, field.name)) continue;
            const QString id = idOf(record.name, field.name);
            if (field.name == "spec" || read_.contains(id)) {
                if (field.record) check(*field.record);
            } else if (!listed_.contains(id) && field.keptFrom() == oldestVersion) {
                faults << id + " is neither read nor listed as ignored";
            }
        }
    }

    FieldIds read_, listed_, existing_;
    std::set<const schema::Struct*> collected_, checked_;
};

struct MisspelledJob {
    bool suspend = false;
};
template <class A>
void fields(A& a, MisspelledJob& job) {
    a("spec.suspended", job.suspend);
}

} // namespace

class SpecFieldsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFieldOfASpecIsReadOrListed() {
        const QStringList faults = SpecAudit(fieldsRead(), ignoredFields()).faults;
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    }

    void aFieldThatItsReaderForgetsIsFound() {
        for (const QString id : {"JobSpec.backoffLimit", "Toleration.effect"}) {
            FieldIds read = fieldsRead();
            read.erase(id);
            QCOMPARE(SpecAudit(read, ignoredFields()).faults,
                     QStringList{id + " is neither read nor listed as ignored"});
        }
    }

    void aMisspelledKeyOfAReaderIsFound() {
        FieldIds read = fieldsRead();
        addReader<MisspelledJob>(read, schema::structOf(Kind::Job));
        QCOMPARE(SpecAudit(read, ignoredFields()).faults,
                 QStringList{"JobSpec.suspended does not exist"});
    }

    void aRowForAFieldThatIsReadOrUnknownIsFound() {
        std::vector<FieldTreatment> rows(ignoredFields().begin(), ignoredFields().end());
        rows.push_back({"JobSpec", "suspend colour"});
        QCOMPARE(SpecAudit(fieldsRead(), rows).faults,
                 QStringList({"JobSpec.suspend is read and listed as ignored",
                              "JobSpec.colour does not exist"}));
    }
};

MAQUETA_TEST(SpecFieldsTest)
#include "spec_fields_test.moc"
