// What nearly every test reads, precompiled once for all of them. No test includes this file.
#pragma once

#include "packaging/precompiled.h"

#include <QFloat16> // QTest only declares it, and JSON is asked whether it is one
#include <QTest>
