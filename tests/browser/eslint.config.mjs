// For `make lint-js`, which lints all JavaScript from the root of the sources. Environment: MODULES, where the
// packages are.
import { createRequire } from 'node:module';
import { join } from 'node:path';

const require = createRequire(join(process.env.MODULES, 'package.json'));
const js = require('@eslint/js');
const globals = require('globals');

export default [
    js.configs.recommended,
    { linterOptions: { reportUnusedDisableDirectives: 'error' } },
    { files: ['**/*.mjs'], languageOptions: { globals: globals.nodeBuiltin } },
    // Functions in these files run in the page.
    {
        files: ['tests/{browser,page}/*.mjs', 'clients/browser/{pictures,screen,storage}.mjs', 'clients/page/src/*.mjs',
            'harness/monitor/page/*.mjs'],
        languageOptions: { globals: globals.browser },
    },
    { files: ['harness/report/html/html.js'], languageOptions: { sourceType: 'script', globals: globals.browser } },
];
