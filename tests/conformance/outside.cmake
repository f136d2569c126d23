# cmake -DPROGRAM=conformance -DKIND=raft|kubectl|controllers [-DFOLDER=sequences] -DROOT=checkout -P outside.cmake
#
# Replays the recordings that hold other people's texts and therefore lie outside the checkout, in MAQUETA_TEST_DATA. It
# says "skipped" when that is not set, or kubectl is missing. It fails when a case fails that is not a known difference.
# The recordings of the controllers lie in the checkout, and have no known differences.
cmake_minimum_required(VERSION 4.4)

if(KIND STREQUAL "raft")
    file(GLOB files $ENV{MAQUETA_TEST_DATA}/raft/*/*.txt)
elseif(KIND STREQUAL "controllers")
    file(GLOB files ${ROOT}/tests/data/${FOLDER}/*.gz)
else()
    file(GLOB files $ENV{MAQUETA_TEST_DATA}/kubectl/transcript.jsonl)
    set(known
        61 # The order of managedFields depends on whether two writes fall into the same second.
        202 # The recorded cluster had no ingress controller, so its Ingress had no address.
        243 246 # Builds of kubectl word their own errors of usage differently.
        255) # A drain evicts its pods at the same time, so its lines come in any order.
    set(ENV{PATH} "${ROOT}/build/clients/recorded/bin:$ENV{PATH}")
    find_program(kubectl kubectl PATHS ${ROOT}/build/clients/recorded/bin NO_DEFAULT_PATH)
    if(files AND NOT kubectl AND DEFINED ENV{CI})
        message(FATAL_ERROR "the recordings are here, but their kubectl 1.32 is not")
    elseif(files AND NOT kubectl)
        message(STATUS "skipped: packaging/test.sh has not fetched kubectl 1.32")
        return()
    endif()
endif()
if(NOT files AND (KIND STREQUAL "controllers" OR NOT "$ENV{MAQUETA_TEST_DATA}" STREQUAL ""))
    message(FATAL_ERROR "no recordings of ${KIND} were found")
elseif(NOT files)
    message(STATUS "skipped: MAQUETA_TEST_DATA names no folder with the recordings")
    return()
endif()

execute_process(COMMAND ${PROGRAM} ${KIND} ${files} OUTPUT_VARIABLE output ECHO_OUTPUT_VARIABLE)
if(NOT output MATCHES "\n[1-9][0-9]* passed, [0-9]+ failed, [0-9]+ excluded\n$")
    message(FATAL_ERROR "no case has passed, or the replay did not reach its end")
endif()
string(REGEX MATCHALL "\n[^ \n]+ failed:" failed "\n${output}")
list(TRANSFORM failed REPLACE "\n| failed:" "")
list(REMOVE_ITEM failed ${known} "")
if(failed)
    message(FATAL_ERROR "these cases differ from the recording: ${failed}")
endif()
