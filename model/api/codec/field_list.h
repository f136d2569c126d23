// MAQUETA_FIELDS defines the function fields() of a struct (api/fields.h):
//
//     MAQUETA_FIELDS(IngressRule, host, ("http.paths", paths))
//
// A bare member has the same name in JSON. A pair is a FieldName and its member.
// Boost.Describe would not do: it knows only the names of members, and most lists have a path.
#pragma once

#include <boost/preprocessor/control/iif.hpp>
#include <boost/preprocessor/punctuation/is_begin_parens.hpp>
#include <boost/preprocessor/seq/for_each.hpp>
#include <boost/preprocessor/variadic/to_seq.hpp>

#define MAQUETA_FIELDS(Struct, ...)                                                                \
    template <class Visit>                                                                         \
    void fields(Visit& visit, Struct& self) {                                                      \
        BOOST_PP_SEQ_FOR_EACH(MAQUETA_FIELD, _, BOOST_PP_VARIADIC_TO_SEQ(__VA_ARGS__))             \
    }

#define MAQUETA_FIELD(step, unused, field)                                                         \
    BOOST_PP_IIF(BOOST_PP_IS_BEGIN_PARENS(field), MAQUETA_PAIR_FIELD, MAQUETA_BARE_FIELD)(field)
#define MAQUETA_BARE_FIELD(member) MAQUETA_VISIT_FIELD(#member, member)
#define MAQUETA_PAIR_FIELD(pair) MAQUETA_VISIT_FIELD pair
#define MAQUETA_VISIT_FIELD(name, member) visit(name, self.member);
