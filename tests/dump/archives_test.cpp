// A packed dump gives its objects, or a flaw that says why not.
#include "base/bytes/archive.h"
#include "base/strings.h"
#include "dump/read/dump_reader.h"
#include "test_program.h"

#include <QScopeGuard>
#include <QTest>

#include <archive.h>
#include <archive_entry.h>
#include <clocale>

using namespace maqueta;

class ArchivesTest : public QObject {
    Q_OBJECT
    using Files = std::vector<std::pair<std::string, std::string>>;

    static std::string node(const std::string& name) {
        return "apiVersion: v1\nkind: Node\nmetadata:\n  name: " + name + "\n";
    }

    static std::string packed(const Files& files, const char* format, const char* filter = nullptr,
                              const char* options = "") {
        std::string bytes(1 << 20, '\0');
        std::size_t size = 0;
        archive* out = archive_write_new();
        archive_write_set_format_by_name(out, format);
        if (filter) archive_write_add_filter_by_name(out, filter);
        archive_write_set_options(out, options);
        archive_write_set_passphrase(out, "secret");
        archive_write_open_memory(out, bytes.data(), bytes.size(), &size);
        for (const auto& [name, content] : files) {
            archive_entry* entry = archive_entry_new();
            archive_entry_set_pathname(entry, name.c_str());
            archive_entry_set_filetype(entry, AE_IFREG);
            archive_entry_set_size(entry, std::ssize(content));
            if (content.starts_with("->")) {
                archive_entry_set_filetype(entry, AE_IFLNK);
                archive_entry_set_symlink(entry, content.c_str() + 2);
            }
            if (content.starts_with("=>")) archive_entry_set_hardlink(entry, content.c_str() + 2);
            archive_write_header(out, entry);
            archive_write_data(out, content.data(), content.size());
            archive_entry_free(entry);
        }
        archive_write_free(out);
        return bytes.substr(0, size);
    }

    // The names of the objects, then the first flaw.
    static QString outcome(const std::string& bytes, dump::DumpReader::Progress progress = {}) {
        dump::DumpReader reader(std::move(progress));
        if (const base::Status added = reader.add("dump", bytes); !added)
            return added.error().message.c_str();
        const dump::Reading reading = std::move(reader).finish();
        std::string all;
        for (const base::Json& object : reading.dump.objects)
            all += object["metadata"].value("name", "");
        if (!reading.flaws.empty()) all += "; " + reading.flaws.front().message;
        return all.c_str();
    }

    const Files bundle_{{"x/a.yaml", node("a")},
                        {"x/logs.txt", node("logged")},
                        {"__MACOSX/x/._a.yaml", node("shadow")},
                        {"x\\B.YAML.xz", packed({{"b", node("b")}}, "raw", "xz")}};

private Q_SLOTS:
    void everyFormOpensAndNoCutPassesForWhole() {
        std::vector forms{packed(bundle_, "zip"),
                          packed(bundle_, "zip", nullptr, "zip64,compression=store"),
                          packed(bundle_, "gnutar")};
        for (const char* filter : {"gzip", "xz", "zstd"}) {
            forms.push_back(packed(bundle_, "pax", filter));
            forms.push_back(packed({{"both", node("a") + node("b")}}, "raw", filter));
        }
        for (const std::string& bytes : forms) {
            QCOMPARE(outcome(bytes), "ab");
            QVERIFY(outcome(bytes.substr(0, bytes.size() / 3)).endsWith("damaged or cut off"));
            for (std::size_t size = 8; size < bytes.size(); size += 8) {
                const QString cut = outcome(bytes.substr(0, size));
                QVERIFY2(cut == "ab" || cut.contains(';'), qPrintable(QString::number(size)));
            }
        }
    }

    void aWrongChecksumIsDamage() {
        const Files one{{"a.yaml", node("abc")}};
        for (std::string bytes : {packed(one, "raw", "gzip", "compression-level=0"),
                                  packed(one, "pax", "gzip", "compression-level=0"),
                                  packed(one, "zip", nullptr, "compression=store")}) {
            bytes.at(bytes.find("abc")) = 'x';
            QVERIFY(outcome(bytes).endsWith("damaged or cut off"));
        }
    }

    void aZipThatCannotBeReadSaysWhy() {
        QVERIFY(outcome(packed(bundle_, "zip", nullptr, "encryption=zipcrypt"))
                    .contains("is encrypted"));
        std::string deflate64 = packed(bundle_, "zip");
        deflate64[8] = 9;
        QVERIFY(outcome(deflate64).contains("kind of compression"));
    }

    void namesNeedNoLocale() {
        const std::string before = std::setlocale(LC_CTYPE, nullptr);
        const auto restore = qScopeGuard([&] { std::setlocale(LC_CTYPE, before.c_str()); });
        std::setlocale(LC_CTYPE, "C");
        std::string zip =
            packed({{"clúster/a.yaml", node("a")}, {"cl\xa3ster/b.yaml", node("b")}}, "zip");
        zip[7] |= 8; // The first name is marked as UTF-8. The second is in a code page of Windows.
        QCOMPARE(outcome(zip), "ab");
    }

    void aSkippedLogCanBeCancelled() {
        const Files log{{"logs.txt", std::string(4 << 20, 'x')}};
        for (const std::string& bytes : {packed(log, "zip"), packed(log, "pax", "zstd")}) {
            int calls = 0;
            QVERIFY(outcome(bytes, [&](double) { return ++calls < 10; }).contains("cancelled"));
        }
    }

    void aLinkIsMissedOnlyWhenItsTargetIs() {
        const std::string bytes = packed({{"x/a.yaml", node("a")},
                                          {"x/data", node("b")},
                                          {"x/y/hard.yaml", "=>x/a.yaml"},
                                          {"x/soft.yaml", "->a.yaml"},
                                          {"x/b.yaml", "->data"},
                                          {"x/far.yaml", "->../../b.yaml"}},
                                         "ustar");
        base::ArchiveReader archive(bytes, [](std::uint64_t) { return true; });
        while (archive.nextFile()) QVERIFY(archive.links().empty());
        QCOMPARE(archive.links().at("x/y/hard.yaml"), std::string("../../x/a.yaml"));
        dump::DumpReader reader({});
        QVERIFY(reader.add("dump", bytes).ok());
        const std::string gap = std::move(reader).finish().dump.gap.text();
        QVERIFY2(base::contains(gap, "may be missing: far.yaml."), gap.c_str());
    }

    void otherPackingsAreNamedAndTheSimulatorsExportIsRead() {
        for (const std::string bytes : {"BZh1 packed", "\x28\xb5\x2f\xfd\x04\xa8 long window"})
            QVERIFY2(outcome(bytes).contains("compression is not read"),
                     qPrintable(outcome(bytes)));
        QCOMPARE(outcome(R"({"pods": [], "nodes": [{"metadata": {"name": "n"}}], "pvs": null})"),
                 "n");
    }
};

MAQUETA_TEST(ArchivesTest)
#include "archives_test.moc"
