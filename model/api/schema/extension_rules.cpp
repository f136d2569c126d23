#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// apiextensions-apiserver/pkg/apis/apiextensions
constexpr RulesOfStruct extensionTable[] = {
    {"CustomResourceDefinitionSpec",
     R"(scope: required then {Cluster|Namespaced}
        versions[].schema.openAPIV3Schema: present "schemas are required"
        [afterVersions]
        names.plural, names.singular, names.kind, names.listKind: required)"},
    {"CustomResourceDefinitionNames",
     R"(plural, singular: unlessEmpty resourceWord
        kind, listKind: unlessEmpty kindName
        shortNames[]: resourceWord
        [afterKinds]
        categories[]: resourceWord)"},
    {"CustomResourceDefinitionVersion",
     R"(name: resourceWord
        [deprecated]
        deprecationWarning: maxLength=256 "must be <= 256 characters long")"},
    {"CustomResourceColumnDefinition",
     R"(name: required
        type: required "must be one of boolean,date,integer,number,string" then
            {boolean|date|integer|number|string} "must be one of boolean,date,integer,number,string"
        format?: {byte|date|date-time|double|float|int32|int64|password}
            "must be one of byte,date,date-time,double,float,int32,int64,password")"},
    {"CustomResourceConversion", R"(strategy: required then {None|Webhook})"},
    {"WebhookConversion", R"(conversionReviewVersions: required then checkReviewVersions)"},
    {"JSONSchemaProps", R"(type: unlessEmpty {array|boolean|integer|number|object|string})"},
    {"ValidationRule",
     R"(reason?: {FieldValueDuplicate|FieldValueForbidden|FieldValueInvalid|FieldValueRequired})"},

    // pkg/apis/admissionregistration
    {"ValidatingWebhook",
     R"(rules[]: nested
        failurePolicy: default=Fail {Fail|Ignore}
        matchPolicy: default=Equivalent {Equivalent|Exact}
        sideEffects: present "must specify one of None, NoneOnDryRun" then {None|NoneOnDryRun}
        timeoutSeconds: default=10 1..30 "the timeout value must be between 1 and 30 seconds"
        namespaceSelector, objectSelector: default={} nested
        [afterPolicies]
        clientConfig: checkWebhookClient
        matchConditions: maxItems=64
        matchConditions[]: nested
        admissionReviewVersions: required "must specify one of v1, v1beta1"
            then checkReviewVersions)"},
    {"MutatingWebhook",
     R"(+ValidatingWebhook
        reinvocationPolicy?: default=Never {IfNeeded|Never})"},
    {"ServiceReference",
     R"(port: default=443 1..65535 "port is not valid: must be between 1 and 65535, inclusive")"},
    {"RuleWithOperations",
     R"(operations: required checkOperations
        operations[]: {*|CONNECT|CREATE|DELETE|UPDATE}
        apiGroups: required wildcardAlone "API groups"
        apiVersions: required wildcardAlone "API versions"
        apiVersions[]: required
        resources: required checkRuleResources
        scope: default=* {*|Cluster|Namespaced})"},
    {"NamedRuleWithOperations",
     R"(resourceNames[]: pathSegment unique
        +RuleWithOperations)"},
    {"MatchCondition",
     R"(expression: notBlank
        name: required then qualifiedName unique)"},
    {"ValidatingAdmissionPolicy",
     R"(spec: default={} nested
        [status]
        status.typeChecking.expressionWarnings[], status.conditions[]: nested)"},
    {"ValidatingAdmissionPolicySpec",
     R"(failurePolicy: default=Fail {Fail|Ignore}
        paramKind?.apiVersion: checkGroupVersion
        paramKind?.kind: required then kindName
        matchConstraints: present then nested
        matchConstraints?.resourceRules: required
        matchConditions: maxItems=64
        matchConditions[], variables[], validations[]: nested)"},
    {"MatchResources",
     R"(matchPolicy: default=Equivalent {Equivalent|Exact}
        namespaceSelector, objectSelector: default={} nested
        resourceRules[], excludeResourceRules[]: nested)"},
    {"Validation",
     R"(expression: notBlank "expression is not specified"
        self: checkValidationMessages
        reason?: {Forbidden|Invalid|RequestEntityTooLarge})"},
    {"Variable",
     R"(name: notBlank "name is not specified" then checkCelName
        expression: notBlank "expression is not specified")"},
    {"ExpressionWarning",
     R"(warning: required
        fieldRef: notBlank)"},
    {"ValidatingAdmissionPolicyBinding", R"(spec: default={} nested)"},
    {"ValidatingAdmissionPolicyBindingSpec",
     R"(policyName: required then dns1123Subdomain
        paramRef?, matchResources?: nested
        validationActions[]: {Audit|Deny|Warn} unique
        validationActions: checkDenyOrWarn required "at least one validation action is required")"},
    {"ParamRef",
     R"(name: pathSegment
        self: checkParamReference
        parameterNotFoundAction: required then {Deny|Allow})"},

    // kube-aggregator/pkg/apis/apiregistration
    {"APIService",
     R"(spec: default={}
        [status]
        status.conditions[].status: {True|False|Unknown})"},
    {"APIServiceSpec",
     R"(version: dns1035Label
        groupPriorityMinimum: 1..20000 "must be positive and less than 20000"
        versionPriority: 1..1000 "must be positive and less than 1000"
        service?: nested)"},
    {"apiregistration/ServiceReference",
     R"(namespace, name: required
        +ServiceReference)"},
    {"MutatingAdmissionPolicy",
     R"(spec.matchConstraints: present
        spec.mutations: required)"},
    {"MutatingAdmissionPolicyBinding", R"(spec.policyName: required)"},
};

} // namespace

std::span<const RulesOfStruct> extensionRules() {
    return extensionTable;
}

} // namespace maqueta::api::schema
