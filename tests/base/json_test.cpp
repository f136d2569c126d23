// The JSON reader: what it reads, and how it says what it cannot read.
#include "base/json_stream.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta::base;

namespace {

std::string problem(std::string_view text) {
    const Result<Json> result = parseJson(text, "a.json");
    return result ? "read as " + result->dump() : result.error().text();
}

} // namespace

class JsonTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsEveryKindOfValue() {
        const Result<Json> read =
            parseJson(" {\"b\": [1, -2, 0.5, 1e3, true, false, null, \"x\"], \"a\": {}, "
                      "\"c\": [], \"big\": 18446744073709551615, \"huge\": 1e30, "
                      "\"tiny\": 1e-999, \"whole\": 99999999999999999999}\n",
                      "a.json");
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().text().c_str());
        QVERIFY((*read)["b"] == Json::parse("[1,-2,0.5,1000.0,true,false,null,\"x\"]"));
        QVERIFY((*read)["b"][1].is_number_integer());
        QVERIFY((*read)["big"].is_number_unsigned());
        QCOMPARE((*read)["whole"].get<double>(), 1e20);
        QCOMPARE((*read)["tiny"].get<double>(), 0.0);
        QVERIFY(parseJson("\xef\xbb\xbf{}", "a.json").ok());
        QVERIFY(parseJson("7", "a.json").ok());
    }
    void readsEscapes() {
        const Result<Json> read =
            parseJson("[\"\\\"\\\\\\/\\b\\f\\n\\r\\t\", \"\\u0041\\u00e9\\u20ac\\ud83d\\ude00\", "
                      "\"é€😀\", \"\"]",
                      "");
        QVERIFY(read.ok());
        QCOMPARE((*read)[0].get<std::string>(), std::string("\"\\/\b\f\n\r\t"));
        QCOMPARE((*read)[1].get<std::string>(), std::string("Aé€😀"));
        QCOMPARE((*read)[2].get<std::string>(), std::string("é€😀"));
    }
    void saysWhatIsWrongAndWhere_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("message");
        const auto bad = [](const char* name, const QByteArray& text, const char* message) {
            QTest::newRow(name) << text << QString::fromUtf8(message);
        };
        bad("empty", "", "a.json: the file is empty");
        bad("blank", " \n ", "a.json:2:2: not valid JSON: unexpected end of input");
        bad("truncated object", "{\n  \"a\": 1",
            "a.json:2:9: not valid JSON: unexpected end of input; expected ',' or '}'");
        bad("truncated string", "{\"a\": \"bc",
            "a.json:1:10: not valid JSON: invalid string: missing closing quote");
        bad("line break in a string", "{\"a\": \"b\nc\"}",
            "a.json:1:9: not valid JSON: invalid string: control character");
        bad("duplicate key", "{\n \"a\": 1,\n \"b\": {\"c\": 1, \"c\": 2}}",
            "a.json:3:16: duplicate key \"c\"");
        bad("two documents", "{}\n{}",
            "a.json:2:1: not valid JSON: unexpected '{'; expected end of input");
        bad("key without quotes", "{a: 1}",
            "a.json:1:2: not valid JSON: invalid literal; expected string literal");
        bad("comma at the end", "{\"a\": 1,}",
            "a.json:1:9: not valid JSON: unexpected '}'; expected string literal");
        bad("no colon", "{\"é\" 1}",
            "a.json:1:6: not valid JSON: unexpected number literal; expected ':'");
        bad("no comma", "[1 2]",
            "a.json:1:4: not valid JSON: unexpected number literal; expected ',' or ']'");
        bad("out of range", "[1e999]", "a.json:1:6: not valid JSON: number overflow");
        bad("escape", "[\"\\q\"]",
            "a.json:1:4: not valid JSON: invalid string: forbidden character after backslash");
        bad("half a surrogate", "[\"\\ud800x\"]",
            "a.json:1:9: not valid JSON: invalid string: surrogate");
        bad("not UTF-8", "{\n \"a\": \"\xff\"}",
            "a.json:2:8: not UTF-8: byte 0xff; save the file as UTF-8");
        bad("overlong UTF-8", "\"\xc0\x80\"",
            "a.json:1:2: not UTF-8: byte 0xc0; save the file as UTF-8");
        bad("surrogate in UTF-8", "\"\xed\xa0\x80\"",
            "a.json:1:2: not UTF-8: byte 0xed; save the file as UTF-8");
        bad("binary",
            QByteArray("\x7f"
                       "ELF\0\x01",
                       6),
            "a.json:1:5: it holds a zero byte, so it is a binary file");
        bad("deep arrays", QByteArray(100000, '['),
            "a.json:1:201: nested more than 200 levels deep");
        bad("deep objects", QByteArray("{\"a\":").repeated(100000),
            "a.json:1:1001: nested more than 200 levels deep");
        bad("a long line", QByteArray("[\"") + QByteArray(10'000'000, 'x') + "\" 1]",
            "a.json:1:10000005: not valid JSON: unexpected number literal; expected ',' or ']'");
    }
    void saysWhatIsWrongAndWhere() {
        QFETCH(QByteArray, text);
        QFETCH(QString, message);
        // The rest of a reason is nlohmann's, and differs between its versions.
        QCOMPARE(QString::fromStdString(problem({text.data(), std::size_t(text.size())}))
                     .left(message.size()),
                 message);
    }
    void depthIsALimitNotACrash() {
        const auto nested = [](std::size_t depth) {
            return std::string(depth, '[') + std::string(depth, ']');
        };
        QVERIFY(parseJson(nested(200), "").ok());
        QVERIFY(!parseJson(nested(201), "").ok());
    }
    void remembersWhereThingsStood() {
        Places lines;
        QVERIFY(parseJson("{\n  \"a/b\": {\n    \"x\": [10,\n      {\"é\": 1, \"y\": 2}]\n  }\n}",
                          "", &lines)
                    .ok());
        const auto at = [](const auto& table, const char* pointer) {
            const TextPlace place = table.find(pointer);
            return QString("%1:%2").arg(place.line).arg(place.column);
        };
        QCOMPARE(at(lines, ""), QString("1:1"));
        QCOMPARE(at(lines, "/a~1b"), QString("2:3"));
        QCOMPARE(at(lines, "/a~1b/x"), QString("3:5"));
        QCOMPARE(at(lines, "/a~1b/x/0"), QString("3:11"));
        QCOMPARE(at(lines, "/a~1b/x/1/y"), QString("4:21"));
        // What is missing has the place of what it is missing from.
        QCOMPARE(at(lines, "/a~1b/x/1/z/deeper"), QString("4:7"));
        QCOMPARE(at(lines, "/a~1b/x/7"), QString("3:5"));
        const Places part = lines.under("/a~1b/x/1");
        QCOMPARE(at(part, "/y"), QString("4:21"));
        QCOMPARE(at(part, ""), QString("4:7"));
        QCOMPARE(at(lines.under("/a~1b/none"), "/y"), QString("2:3"));
        QCOMPARE(at(Places(), "/y"), QString("0:0"));
    }
    void aTextMayHoldSeveralValues() {
        const std::string text = "{\"a\": 1}\n{\n  \"b\": {\"c\": {\"d\": [5, 6]}}} [7]";
        Warnings warnings;
        const auto read = parseJsonStream(text, "", warnings);
        QVERIFY(read.ok());
        QCOMPARE(read->size(), std::size_t{3});
        QCOMPARE((*read)[1].json.dump(), std::string("{\"b\":{\"c\":{\"d\":[5,6]}}}"));
        QVERIFY(warnings.empty());
        const Places& lines = (*read)[1].lines;
        const auto at = [](const auto& table, const char* pointer) {
            const TextPlace place = table.find(pointer);
            return QString("%1:%2").arg(place.line).arg(place.column);
        };
        QCOMPARE(at(lines, ""), QString("2:1"));
        QCOMPARE(at(lines, "/b/c"), QString("3:9"));
        QCOMPARE(at(lines, "/b/c/d/1"), QString("3:24"));
        QCOMPARE(at(lines, "/b/c/none"), QString("3:9"));
        QCOMPARE(at(lines.under("/b"), "/c/d"), QString("3:15"));
        QCOMPARE(at(lines.under("/b/c/d"), "/0"), QString("3:21"));
        QCOMPARE(at((*read)[2].lines, "/0"), QString("3:31"));

        const Error second = parseJsonStream("{}\n{\"a\": }", "x.json", warnings).error();
        QVERIFY2(second.text().starts_with("x.json:2:7: not valid JSON: unexpected '}'"),
                 second.text().c_str());
    }
    void aKeyThatStandsTwiceIsAWarningThereAndTheLastOneCounts() {
        const std::string text = "{\"a\": {\"x\": 1},\n \"b\": 2, \"a\": {\"y\": 3}}";
        Warnings warnings;
        const auto read = parseJsonStream(text, "f.json", warnings);
        QVERIFY(read.ok());
        QCOMPARE(read->front().json.dump(), std::string("{\"a\":{\"y\":3},\"b\":2}"));
        QCOMPARE(warnings.size(), std::size_t{1});
        QCOMPARE(warnings[0].text(),
                 std::string("f.json:2:10: duplicate key \"a\": the last one counts"));
        QCOMPARE(read->front().lines.find("/a/y").column, 21);
        QVERIFY(!parseJson(text, "f.json").ok()); // one document of our own is read strictly
    }
    void thousandsOfWarningsAreNotKept() {
        std::string text = "{\"a\": 0";
        for (int i = 0; i < 5000; ++i) text += ", \"a\": 1";
        Warnings warnings;
        QVERIFY(parseJsonStream(text + "}", "", warnings).ok());
        QCOMPARE(warnings.size(), std::size_t{101});
        QVERIFY(warnings.back().message.find("the first 100 are shown") != std::string::npos);
    }
    void aSharedTreeIsOneTree() {
        std::vector<JsonRef> owners{shareJson(Json{{"a", 1}})};
        owners.push_back(owners.front());
        QCOMPARE(&owners[0]->value, &owners[1]->value);
        QVERIFY(!JsonRef());
    }
    // A run must not depend on how a controller has built a tree.
    void aJoinedTreeIsTheTreeThatItsPartsSpell() {
        const JsonRef address = shareJson(Json{{"ip", "10.0.0.1"}, {"ready", true}});
        const JsonRef joined =
            JsonRef::joinMap({{"ports", JsonRef::joinList({})},
                              {"addresses", JsonRef::joinList({address, address})},
                              {"rest", JsonRef::joinMap({})}});
        const Json plain{{"addresses", {address->value, address->value}},
                         {"ports", Json::array()},
                         {"rest", Json::object()}};
        QCOMPARE(joined.digest(), digestOf(plain));
        QVERIFY(joined.contains("ports") && !joined.contains("metadata"));
        QCOMPARE(joined->value.dump(), plain.dump());
        QCOMPARE(&joined->value, &JsonRef(joined)->value);
    }
};

MAQUETA_TEST(JsonTest)
#include "json_test.moc"
