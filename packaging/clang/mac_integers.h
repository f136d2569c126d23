// On a Mac, int64_t is `long long` while size_t is `long`, so std::min of the two does not compile
// there. The preset libcxx reads this before every unit, and glibc then has the same types.
#pragma once
#pragma GCC system_header

#include <bits/types.h>
#define __int64_t long long
#define __uint64_t unsigned long long

#include <inttypes.h>
#undef __PRI64_PREFIX
#undef __INT64_C
#undef __UINT64_C
#define __PRI64_PREFIX "ll"
#define __INT64_C(number) number##LL
#define __UINT64_C(number) number##ULL
