# The tests "sanitized/...": the parsers, the server, the session and one test of the window under the address and
# undefined-behaviour sanitizers. Only that code is compiled again, and the linker takes it instead of the libraries'.
# A second whole build, such as the preset asan, takes longer than all of continuous integration may.
set(sanitized_folders fuzz server session saving)
# These spend their time in the simulation.
set(too_long "fuzz/wrong_types|session/(action_commands|captions|drop_preview|lead_ins|lesson|past|reasons|typed_exercises)")
# These spend most of it there, so only the long set has them.
set(slow building chart_values edits explain_once film_story leases player ready_made_clusters reopened_stories story
    student terminal typed_clock)
list(TRANSFORM slow PREPEND session/)
set(sanitizers -fsanitize=address,undefined -fno-sanitize-recover=all)
# Undefined behaviour ends the program with its stack, but without a message. The preset asan has the messages, and
# also finds the use of a frame that has returned. Both would make this build slower.
set(quick_to_compile -fsanitize-trap=undefined $<$<CXX_COMPILER_ID:GNU>:--param=asan-use-after-return=0>)
set(asan_options handle_sigill=2:malloc_context_size=6)

# sanitize(NAME LIBRARY PATH... [EXCEPT PATTERN...]) compiles these sources with the options of that library.
function(sanitize name library)
    maqueta_sources(files ${ARGN})
    add_library(sanitized_${name} OBJECT ${files})
    target_link_libraries(sanitized_${name} PRIVATE ${library})
    target_compile_options(sanitized_${name} PRIVATE ${unoptimized} ${sanitizers} ${quick_to_compile})
    maqueta_precompile(sanitized_${name} sanitized ${precompiled})
    set(sanitized ${sanitized} sanitized_${name} PARENT_SCOPE)
endfunction()

set(precompiled ${standard_headers})
sanitize(parsers maqueta_model ../model/api/validation ../model/api/http ../model/yaml ../model/manifest ../model/document
    EXCEPT /validation/objects/)
sanitize(shell maqueta_model ../model/shell ../model/images EXCEPT "/(applets/(awk|files|text)|net|programs)/")
set(precompiled <QString> ${standard_headers})
foreach(library server sockets commands playback session window)
    if(library STREQUAL "playback")
        set(precompiled ${window_headers})
    endif()
    get_target_property(files maqueta_${library} SOURCES)
    list(FILTER files INCLUDE REGEX "^[a-z].*[.]cpp$")
    list(TRANSFORM files PREPEND ../app/)
    sanitize(${library} maqueta_${library} ${files})
endforeach()

get_directory_property(tests TESTS)
foreach(folder IN LISTS sanitized_folders)
    set(program sanitized_${folder}_tests)
    add_executable(${program} $<TARGET_OBJECTS:test_main>)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests
        LINK_LIBRARY_OVERRIDE_${folder}_tests_cases WHOLE_ARCHIVE)
    target_link_libraries(${program} PRIVATE ${sanitized} ${folder}_tests_cases
        maqueta_window maqueta_resources maqueta_spanish ${sanitizers})
    target_link_options(${program} PRIVATE LINKER:--allow-multiple-definition)
    foreach(test IN LISTS tests)
        set(only_in "")
        if(test IN_LIST slow)
            set(only_in CONFIGURATIONS Long)
        endif()
        if(test MATCHES "^(${too_long})$" OR NOT test MATCHES "^${folder}/(.*)")
            continue()
        endif()
        add_test(NAME sanitized/${test} ${only_in} COMMAND ${program} ${CMAKE_MATCH_1})
        set_tests_properties(sanitized/${test} PROPERTIES TIMEOUT 1200 FAIL_REGULAR_EXPRESSION "${ran_nothing}"
            ENVIRONMENT_MODIFICATION MAQUETA_LONG=unset:
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=1200000;ASAN_OPTIONS=${asan_options}")
    endforeach()
endforeach()
