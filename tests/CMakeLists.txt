# A test is one file, <folder>/<name>_test.cpp, with one QtTest class. The files of a folder are one program,
# <folder>_tests, linked to the library that holds that layer; ctest calls it once for each file, as "<folder>/<name>". The
# tests of the model use QtCore alone. Where the preset says so, the files of a folder are compiled together, which
# takes a fifth of the time: names outside of their classes must differ.
find_package(Qt6 REQUIRED COMPONENTS Test)

# The QTRY_ macros of Qt 6.8 narrow a number, and the compiler blames the test. This has to follow maqueta_options.
add_library(test_options INTERFACE)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.8)
    target_compile_options(test_options INTERFACE -Wno-conversion)
endif()

add_library(test_main OBJECT test_program.cpp)
target_link_libraries(test_main PRIVATE maqueta_options test_options maqueta_qt Qt6::Test)
# The folders of this checkout are known to one source only, so that a compiler's cache serves every checkout.
target_compile_definitions(test_main PRIVATE MAQUETA_SOURCE_DIR="${CMAKE_SOURCE_DIR}" MAQUETA_BINARY_DIR="${CMAKE_BINARY_DIR}")

# The options of a kind of test, and the headers that are read once for all of them.
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
function(maqueta_test_base name headers)
    add_library(${name} STATIC ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
    target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${name} PUBLIC maqueta_options test_options maqueta_qt Qt6::Test ${ARGN})
    # The work is done in the libraries.
    target_compile_options(${name} PUBLIC "$<$<OR:$<CONFIG:Release>,$<BOOL:${MAQUETA_QUICK_BUILD}>>:${unoptimized}>")
    # g++ takes a test that is compiled together with others for a header.
    target_compile_options(${name} PUBLIC $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    target_precompile_headers(${name} PRIVATE ${headers})
    set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
endfunction()
maqueta_test_base(test_base test_headers.h)
maqueta_test_base(test_base_cluster test_headers_cluster.h)
if(MAQUETA_GUI)
    maqueta_test_base(test_base_gui test_headers_window.h Qt6::Widgets)
endif()

# The folders whose code has several threads. Their tests carry the label threads, and thread_tests builds them.
set(with_threads server session saving)
add_custom_target(thread_tests)
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")
    add_library(tsan_clone OBJECT tsan_clone.cpp)
endif()
set(MAQUETA_TEST_SLOWDOWN 1 CACHE STRING "Tests may take this many times as long as usual")

# maqueta_tests(FOLDER BASE LIBRARY...): the program of all tests of a folder ("." is this one). A test that ran
# nothing of its own fails: QtTest counts initTestCase and cleanupTestCase as two. One that skipped all of it, because
# something is not on this machine, counts as skipped.
set(ran_nothing "Totals: [0-2] passed, [0-9]+ failed, 0 skipped")
set(skipped_all "Totals: [0-2] passed, 0 failed, [1-9][0-9]* skipped")
# Only the long set has these, so that continuous integration keeps within its time.
set(long_tests window/presented_lessons window/typed_records)
function(maqueta_tests folder base)
    set(patterns ${folder}/*_test.cpp)
    if(NOT folder STREQUAL ".")
        list(APPEND patterns ${folder}/*/*_test.cpp)
    endif()
    file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${patterns})
    if(NOT MAQUETA_GUI)
        list(FILTER files EXCLUDE REGEX "translations_test")
    endif()
    # These look at what the option leaves out.
    if(NOT MAQUETA_SHELL)
        list(FILTER files EXCLUDE REGEX "^window/(.*/)?(clients|dock|terminal_pictures|window_layout)_test")
    endif()
    # Two tests of tests/platform call POSIX. On Windows, platform/windows takes their place.
    if(NOT WIN32)
        list(FILTER files EXCLUDE REGEX "/windows/")
    elseif(folder STREQUAL "platform")
        list(FILTER files EXCLUDE REGEX "(killed_saves|replace_file)_test")
    endif()
    if(folder STREQUAL ".")
        set(program source_tests)
        set(place "")
    else()
        set(program ${folder}_tests)
        set(place ${folder}/)
    endif()

    # As a library, the unoptimized tests are linked after the optimized code (packaging/libraries.cmake).
    set(cases ${program}_cases)
    add_library(${cases} STATIC ${files})
    set_target_properties(${cases} PROPERTIES AUTOMOC ON)
    target_link_libraries(${cases} PUBLIC ${base} ${ARGN})
    if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${cases} REUSE_FROM ${base})
    endif()
    add_executable(${program} $<TARGET_OBJECTS:test_main>)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests
        LINK_LIBRARY_OVERRIDE_${cases} WHOLE_ARCHIVE)
    target_link_libraries(${program} PRIVATE ${cases})
    maqueta_memory(${program})

    foreach(file IN LISTS files)
        get_filename_component(name ${file} NAME_WE)
        string(REGEX REPLACE "_test$" "" name ${name})
        set(only_in "")
        if("${place}${name}" IN_LIST long_tests)
            set(only_in CONFIGURATIONS Long)
        endif()
        add_test(NAME ${place}${name} ${only_in} COMMAND ${program} ${name})
        # QtTest itself ends a program in which no function or row has finished for minutes.
        set_tests_properties(${place}${name} PROPERTIES TIMEOUT 1800
            FAIL_REGULAR_EXPRESSION "${ran_nothing}" SKIP_REGULAR_EXPRESSION "${skipped_all}")
        if(base STREQUAL test_base_gui)
            set_tests_properties(${place}${name} PROPERTIES ENVIRONMENT QT_QPA_PLATFORM=offscreen)
        endif()
        if(folder IN_LIST with_threads)
            set_property(TEST ${place}${name} APPEND PROPERTY LABELS threads)
        endif()
    endforeach()
    if(folder IN_LIST with_threads)
        add_dependencies(thread_tests ${program})
        target_link_libraries(${program} PRIVATE $<TARGET_NAME_IF_EXISTS:tsan_clone>)
    endif()
endfunction()

# What replays recordings of real Kubernetes, and the small cluster that it does so in: also for stories of the
# controllers.
set(precompiled ${standard_headers})
maqueta_library(replay none conformance EXCEPT "(main|_test)[.]cpp$" "^conformance/(api|kubectl)/" USES maqueta_model)
target_include_directories(maqueta_replay PUBLIC .)

foreach(layer base sim network shell images api scheduler node)
    maqueta_tests(${layer} test_base maqueta_model)
endforeach()
foreach(layer store controllers)
    maqueta_tests(${layer} test_base maqueta_replay)
endforeach()
foreach(layer history cluster expectations lessons application diagram manifest)
    maqueta_tests(${layer} test_base_cluster maqueta_model)
endforeach()
# These save files, or try clusters that come from dumps.
foreach(layer document dump whatif)
    maqueta_tests(${layer} test_base_cluster maqueta_bench)
endforeach()
# These tests replace files on full disks and in programs that are killed.
maqueta_tests(platform test_base_cluster maqueta_commands)
target_link_libraries(platform_tests PRIVATE $<TARGET_NAME_IF_EXISTS:maqueta_windows_resources>)
# A build whose model has another number opens what the program saved.
maqueta_tests(newer_model test_base_cluster maqueta_commands)
target_sources(newer_model_tests_cases PRIVATE newer_model/model_number.cpp)
add_dependencies(newer_model_tests maqueta)
# Stories of whole clusters, through time.
maqueta_tests(stories test_base_cluster maqueta_model)
# Of what people see and touch: the views alone, the session, the whole window, and the course in it. They need no
# display and get the program's resources.
if(MAQUETA_GUI)
    foreach(folder views session window saving course)
        maqueta_tests(${folder} test_base_gui maqueta_window)
        target_link_libraries(${folder}_tests PRIVATE maqueta_resources)
    endforeach()
    # The terminal's kubectl looks for its editor beside the running program.
    file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
    if(NOT WIN32)
        file(CREATE_LINK ../maqueta ${CMAKE_BINARY_DIR}/tests/maqueta SYMBOLIC)
    endif()
    foreach(program session_tests window_tests course_tests)
        target_link_libraries(${program} PRIVATE maqueta_spanish)
        add_dependencies(${program} maqueta)
    endforeach()
    add_test(NAME window/labels_200 CONFIGURATIONS Long COMMAND window_tests labels)
    add_test(NAME window/whole_pictures_200 COMMAND window_tests whole_pictures everyTextStandsOutInBothThemes)
    set_tests_properties(window/labels_200 window/whole_pictures_200 PROPERTIES
        ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QT_SCALE_FACTOR=2"
        FAIL_REGULAR_EXPRESSION "${ran_nothing}" TIMEOUT 600)
    # Its long set follows thousands of clicks.
    set_tests_properties(window/first_clicks window/whole_pictures PROPERTIES TIMEOUT 7200)
    set_property(TEST window/first_clicks window/whole_pictures APPEND PROPERTY
        ENVIRONMENT QTEST_FUNCTION_TIMEOUT=7200000)
endif()
maqueta_tests(conformance test_base maqueta_model)
# Of what real clients meet, from the socket on.
maqueta_tests(server test_base_cluster maqueta_commands)
target_sources(server_tests_cases PRIVATE server/client.cpp)
# These give odd input to everything that reads some. The preset fuzz adds libFuzzer: see fuzz/main.cpp.
maqueta_tests(fuzz test_base_cluster maqueta_commands)
target_sources(fuzz_tests_cases PRIVATE fuzz/parsers.cpp)
if(MAQUETA_FUZZER)
    add_executable(fuzzer fuzz/main.cpp fuzz/parsers.cpp)
    target_include_directories(fuzzer PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(fuzzer PRIVATE maqueta_model -fsanitize=fuzzer)
endif()
# Of the program as people run it.
maqueta_tests(app test_base)
add_dependencies(app_tests maqueta)
# Of the sources themselves.
maqueta_tests(. test_base)
if(MAQUETA_GUI)
    include(${CMAKE_SOURCE_DIR}/resources/translations/lupdate.cmake)
    list(JOIN lupdate "|" lupdate)
    set_source_files_properties(translations_test.cpp PROPERTIES COMPILE_DEFINITIONS "MAQUETA_LUPDATE=\"${lupdate}\"")
endif()

# build/<preset>/conformance: see conformance/main.cpp.
set(precompiled <QString> ${standard_headers})
maqueta_library(replay_clients none conformance/api conformance/kubectl USES maqueta_replay maqueta_commands)
add_executable(conformance conformance/main.cpp)
maqueta_memory(conformance)
target_link_libraries(conformance PRIVATE maqueta_replay_clients)
foreach(folder controllers sequences)
    add_test(NAME conformance/${folder} COMMAND ${CMAKE_COMMAND} -DPROGRAM=$<TARGET_FILE:conformance> -DKIND=controllers
        -DFOLDER=${folder} -DROOT=${CMAKE_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/conformance/outside.cmake)
    set_tests_properties(conformance/${folder} PROPERTIES TIMEOUT 600)
endforeach()
find_program(MAQUETA_PYTHON python3)
if(MAQUETA_PYTHON AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME conformance/fresh_sequences COMMAND ${MAQUETA_PYTHON} -B
        ${CMAKE_CURRENT_SOURCE_DIR}/conformance/real/record_sequences.py fresh_sequences --count 2
        --replay $<TARGET_FILE:conformance>)
    set_tests_properties(conformance/fresh_sequences PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1800)
endif()
file(GLOB requests CONFIGURE_DEPENDS data/api/*.jsonl data/api/more.jsonl.gz)
add_test(NAME conformance/api COMMAND conformance api ${requests})
foreach(sample pods kinds requests)
    add_test(NAME conformance/${sample} COMMAND conformance api ${CMAKE_CURRENT_SOURCE_DIR}/data/api/${sample}.jsonl.gz)
endforeach()
add_test(NAME conformance/agreement COMMAND conformance agreement ${CMAKE_CURRENT_SOURCE_DIR}/data/api/random.jsonl.gz)
if(MAQUETA_PYTHON AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME conformance/real_api
        COMMAND ${MAQUETA_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance/real/api_agreement.py $<TARGET_FILE:conformance>)
    set_tests_properties(conformance/real_api PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
    set(whatif ${MAQUETA_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance/real/whatif_agreement.py $<TARGET_FILE:maqueta>)
    add_test(NAME conformance/whatif COMMAND ${whatif} ${CMAKE_CURRENT_SOURCE_DIR}/data/whatif/clusters.jsonl.gz --replay)
    add_test(NAME conformance/real_whatif COMMAND ${whatif} fresh_whatif.jsonl.gz --count 2)
    add_test(NAME conformance/etcdctl
        COMMAND ${MAQUETA_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/conformance/real/etcdctl_agreement.py $<TARGET_FILE:maqueta>
                ${CMAKE_CURRENT_SOURCE_DIR}/data/etcdctl.jsonl.gz)
    set_tests_properties(conformance/real_whatif PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900)
endif()
file(GLOB decisions CONFIGURE_DEPENDS data/autoscaling/*.jsonl.gz)
add_test(NAME conformance/autoscaling COMMAND conformance autoscaling ${decisions})
file(GLOB questions CONFIGURE_DEPENDS data/network/*.jsonl.gz)
add_test(NAME conformance/network COMMAND conformance network ${questions})
# These two replay files that a clone does not have. Without them ctest reports them as skipped.
foreach(kind raft kubectl)
    add_test(NAME conformance/${kind} COMMAND ${CMAKE_COMMAND} -DPROGRAM=$<TARGET_FILE:conformance> -DKIND=${kind}
        -DROOT=${CMAKE_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/conformance/outside.cmake)
    set_tests_properties(conformance/${kind} PROPERTIES SKIP_REGULAR_EXPRESSION "^-- skipped: " TIMEOUT 600)
endforeach()

# build/<preset>/storm: see storm/main.cpp; and the proof that its checkers can fail, storm/planted/main.cpp.
set(precompiled ${standard_headers})
maqueta_library(storm light storm EXCEPT "main[.]cpp$" USES maqueta_model)
target_include_directories(maqueta_storm PUBLIC .)
target_link_libraries(diagram_tests_cases PUBLIC maqueta_storm) # for its topologies
add_executable(storm storm/main.cpp)
maqueta_memory(storm)
target_link_libraries(storm PRIVATE maqueta_storm maqueta_commands)
# Apple's linker cannot let a second definition of a function take the place of the first.
if(NOT APPLE)
    include(storm/planted/bugs.cmake)
endif()
add_test(NAME storm/short COMMAND storm --seeds 1..8 --for 5m)
add_test(NAME storm/long CONFIGURATIONS Long COMMAND storm --seeds 9..60 --for 5m)
set_tests_properties(storm/short storm/long PROPERTIES LABELS storm TIMEOUT 900)
# A seed that has found a bug keeps its course only in the version in which it did.
set(found_in --kubernetes-version 1.32)
# These two remove a machine while visitors ask its pods.
foreach(seed 7770011 6600236)
    add_test(NAME storm/${seed} COMMAND storm ${found_in} --plain --seeds ${seed}..${seed} --for 10m)
    set_tests_properties(storm/${seed} PROPERTIES LABELS storm)
endforeach()
# The first ends while a Lease names a process that has gone. In the second a leader commits and stops in one event.
# In the third an EndpointSlice names pods that have gone, until a broken watch is back; then an
# autoscaler ends a pod while a request is on its way there.
foreach(seed 9260228 9260394 9261476)
    add_test(NAME storm/${seed} COMMAND storm ${found_in} --plain --seeds ${seed}..${seed})
    set_tests_properties(storm/${seed} PROPERTIES LABELS storm)
endforeach()
# These are reopened while the nodes' Leases are old: the controllers have no leader, or a new one.
foreach(seed 1394 1479)
    add_test(NAME storm/${seed} COMMAND storm ${found_in} --seeds ${seed}..${seed} --once)
    set_tests_properties(storm/${seed} PROPERTIES LABELS storm)
endforeach()
# Two are reopened while a container refuses visits for a moment, and one while a kubelet backs off.
foreach(seed 9270151 9220110 9270175)
    add_test(NAME storm/${seed} COMMAND storm ${found_in} --seeds ${seed}..${seed} --for 10m --once)
    set_tests_properties(storm/${seed} PROPERTIES LABELS storm)
endforeach()
# A full member without a leader is repaired while its alarm waits to be proposed.
add_test(NAME storm/5100157 COMMAND storm ${found_in} --seeds 5100157..5100157 --once)
set_tests_properties(storm/5100157 PROPERTIES LABELS storm)

if(MAQUETA_SANITIZED_TESTS)
    include(sanitized.cmake)
endif()

# The longest tests start first, so that none of them runs alone at the end. The preset quick leaves out the slow ones.
set(slow_seconds 15)
file(STRINGS durations.txt durations REGEX "^[^#]")
foreach(line IN LISTS durations)
    separate_arguments(line)
    list(POP_FRONT line test seconds)
    if(NOT TEST ${test})
        continue()
    endif()
    set_tests_properties(${test} PROPERTIES COST ${seconds})
    if(seconds GREATER_EQUAL slow_seconds)
        set_property(TEST ${test} APPEND PROPERTY LABELS slow)
    endif()
endforeach()

get_directory_property(tests TESTS)
foreach(test IN LISTS tests)
    get_test_property(${test} TIMEOUT seconds)
    if(seconds)
        math(EXPR seconds "${seconds} * ${MAQUETA_TEST_SLOWDOWN}")
        set_tests_properties(${test} PROPERTIES TIMEOUT ${seconds})
    endif()
endforeach()
