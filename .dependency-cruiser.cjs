/** The rules of "Layers" in docs/engineers/architecture.md. */
const rule = (name, from, to) => ({ name, severity: 'error', from, to });

/** Features that other features import, from the bottom up. */
const SHARED_FEATURES = ['privacy', 'site-file', 'webhooks', 'history', 'slack-setup', 'linked-accounts'];

/**
 * From the bottom up. An entry imports nothing that comes after it, and the folders that its group matches don't import
 * each other, so there can be no cycle between folders.
 */
const LAYERS = [
  '^src/base/shared/',
  '^src/base/(?:ports|config|app-names|outside-lists)\\.ts$',
  '^src/base/time/',
  '^src/base/runtime/',
  '^(src/clients/[^/]+/)',
  '^src/site/people/',
  '^src/site/subjects/',
  '^src/messaging/core/',
  '^src/messaging/blocks/',
  '^(src/messaging/(?:templates|workspaces)/)',
  '^src/messaging/delivery/',
  '^src/messaging/digest/',
  '^src/messaging/bridge/',
  '^src/features/(?:module|call|approval-facts)\\.ts$',
  ...SHARED_FEATURES.map((name) => `^src/features/${name}/`),
  `^(src/features/(?!(?:${SHARED_FEATURES.join('|')})/)[^/]+/)`,
  '^src/features/engine\\.ts$',
  '^(src/(?:approvals|assignments)/)',
  '^src/app[./]',
  '^src/(?:forge/|(?:index|from-slack|sweep)\\.ts$)',
];

/** The floors inside each engine, in the same notation. */
const FLOORS = {
  approvals: [
    '^src/approvals/(?:schema|core)/',
    '^src/approvals/definition/',
    '^src/approvals/store/',
    '^src/approvals/notify/',
    '^src/approvals/views/',
    '^src/approvals/process/',
    '^(src/approvals/(?:events|external)/)',
    '^src/approvals/services\\.ts$',
    '^(src/approvals/(?:overview|history|existing)/)',
    '^(src/approvals/(?:panel|settings|people)/)',
    '^(src/approvals/(?:slack|web-api|workflow|macro)/)',
    '^src/approvals/busy-subject/',
    '^src/approvals/(?:module|relay|notifier|calls|background|integrations)\\.ts$',
  ],
  assignments: [
    '^src/assignments/(?:schema|core)/',
    '^src/assignments/store/',
    '^src/assignments/definition/',
    '^src/assignments/events/',
    '^src/assignments/notify/',
    '^src/assignments/slack/',
    '^src/assignments/router/',
    '^src/assignments/on-call/',
    '^src/assignments/settings/',
    '^(src/assignments/(?:panel|unrouted)/)',
    '^src/assignments/team-load/',
    '^src/assignments/services\\.ts$',
    '^(src/assignments/(?:web-api|people|history)/)',
    '^src/assignments/(?:module|relay|records|calls|background)\\.ts$',
  ],
};

const ordered = (name, paths) =>
  paths.flatMap((path, index) => [
    ...(index < paths.length - 1 ? [rule(name, { path }, { path: paths.slice(index + 1) })] : []),
    ...(path.startsWith('^(') ? [rule('siblings-are-independent', { path }, { path, pathNot: '^$1' })] : []),
  ]);

const floorRules = Object.entries(FLOORS).flatMap(([engine, floors]) => [
  ...ordered('floors-import-downward', floors),
  rule('every-file-has-a-floor', {}, { path: `^src/${engine}/`, pathNot: floors }),
]);

module.exports = {
  forbidden: [
    rule(
      'no-orphans',
      {
        orphan: true,
        pathNot:
          '^src/(index|from-slack)\\.ts$|^sandbox/(build|forge/bridge-client)\\.js$|^test/sandbox/forge/front-end/|^test/(support/batch-log|browser/skip-without-browser)\\.ts$|^bench/bolt-app\\.ts$|\\.d\\.ts$|\\.config\\.ts$',
      },
      {},
    ),
    ...ordered('layers-import-downward', LAYERS),
    ...floorRules,
    rule('every-file-has-a-layer', { path: '^src/', pathNot: LAYERS }, {}),
    rule('shared-imports-no-package', { path: '^src/base/shared/' }, { dependencyTypes: ['npm', 'core'] }),
    // A stored shape is written once, as a schema; core takes its type.
    rule(
      'core-imports-no-package',
      { path: '/core/' },
      { dependencyTypes: ['npm', 'core'], dependencyTypesNot: ['type-only'] },
    ),
    rule(
      'core-imports-only-core',
      { path: '^src/.*/core/' },
      {
        path: '^src/',
        pathNot: [
          '/core/',
          '^src/base/runtime/(claim|judge)\\.ts$',
          '^src/base/time/instant\\.ts$',
          '^src/base/shared/',
          '^src/base/(?:ports|app-names)\\.ts$',
        ],
        dependencyTypesNot: ['type-only'],
      },
    ),
    // The others only try a command to see what to offer, or give one that can approve nothing.
    rule(
      'decisions-take-one-path',
      {
        path: '^src/',
        pathNot: '^src/approvals/(core/|store/approvals\\.ts|panel/actions|views/may-view|external/link-state)',
      },
      { path: '^src/approvals/core/decide' },
    ),
    // Which approval counts follows from their order. The others only sort rows, or take their places from the verdict.
    rule(
      'only-the-verdict-says-what-counts',
      {
        path: '^src/',
        pathNot:
          '^src/approvals/(core/verdict/(verdict|series)|store/store|panel/(subject|watch)|macro/view|slack/request/content)\\.ts$',
      },
      { path: '^src/approvals/core/verdict/order' },
    ),
    rule('only-forge-imports-forge', { path: '^src/', pathNot: '^src/forge/' }, { path: 'node_modules/@forge/' }),
    rule('src-knows-no-sandbox', { path: '^src/' }, { path: '^sandbox/' }),
    rule('sandbox-loads-only-the-entry', { path: '^sandbox/' }, { path: '^src/' }),
    rule('app-is-host-neutral', { path: '^src/app[./]' }, { dependencyTypes: ['core'] }),
    // Pages share only base/shared and the schemas of imported files with the app; of the rest they take types.
    rule(
      'static-takes-only-types',
      { path: '^static/' },
      {
        path: '^src/',
        pathNot: [
          '^src/base/shared/',
          '^src/(approvals/schema/definition-(contract|draft)|features/site-file/file-schema)\\.ts$',
        ],
        dependencyTypesNot: ['type-only'],
      },
    ),
    // A judge that knows the code would share its faults. Only the explorer, in a folder below, drives the core.
    rule('model-knows-no-code', { path: '^test/model/[^/]+$' }, { pathNot: '^test/model/[^/]+$' }),
    rule('src-ships-no-test-code', { path: '^src/' }, { path: '^test/' }),
    rule(
      'src-needs-no-dev-dependency',
      { path: '^src/' },
      { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    ),
  ],
  options: {
    // Biome's `noImportCycles` finds cycles between files. Looking for them here would double this check's time.
    skipAnalysisNotInRules: true,
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '/dist/' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'types', 'default'] },
  },
};
