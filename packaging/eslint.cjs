// ESLint's recommended rules. lint.sh installs the two packages.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
    {ignores: ["build/"]},
    js.configs.recommended,
    {files: ["views/**/*.js"], languageOptions: {sourceType: "script", globals: globals.browser}},
    {files: ["**/*.mjs", "**/*.cjs"], languageOptions: {globals: globals.node}},
];
