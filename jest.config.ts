// Six projects: `unit` beside the code, `properties` on the simulation, `hunts` in either place for what runs hundreds of schedules
// and never looks at the clock, `released` on what users have (the package as npm installs it, and what earlier releases wrote),
// `chaos` on containers, `alone` on containers too, with nothing beside it.
// No test is ever tried twice: a flake is a finding. scripts/test.ts decides which projects run.
import type { Config } from 'jest'

const common = {
  testEnvironment: '<rootDir>/scripts/test-environment.js',
  extensionsToTreatAsEsm: ['.ts'],
  moduleNameMapper: { '^fast-check$': '<rootDir>/scripts/seeded-fast-check.js' },
  transform: {
    '^.+\\.ts$': [
      '@swc/jest',
      {
        swcrc: false,
        jsc: {
          target: 'esnext', // only the types go; the Node that runs this knows the rest
          parser: { syntax: 'typescript' },
          transform: { verbatimModuleSyntax: true },
        },
        module: { type: 'es6' },
        sourceMaps: true, // beside the code: inline they would be read with it by every test file
      },
    ],
  },
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/reports/'],
} satisfies Config

const notHunts = { testPathIgnorePatterns: ['\\.hunt\\.test\\.ts$'] } satisfies Config

const config: Config = {
  // jest would leave one core idle, which is half of a small machine
  maxWorkers: '100%',
  // A worker keeps the modules of every file that it has run. To collect such a heap stops it for seconds, in tests that measure time too.
  workerIdleMemoryLimit: '1GB',
  testSequencer: '<rootDir>/scripts/test-order.js',
  // Jest does not look at a project's own.
  testTimeout: 300_000,
  projects: [
    { ...common, ...notHunts, displayName: 'unit', testMatch: ['<rootDir>/src/**/*.test.ts'] },
    { ...common, ...notHunts, displayName: 'properties', testMatch: ['<rootDir>/properties/**/*.test.ts'] },
    { ...common, displayName: 'hunts', testMatch: ['<rootDir>/{properties,src}/**/*.hunt.test.ts'] },
    { ...common, displayName: 'released', testMatch: ['<rootDir>/released/*.test.ts'] },
    { ...common, displayName: 'chaos', testMatch: ['<rootDir>/chaos/**/*.chaos.test.ts'] },
    { ...common, displayName: 'alone', testMatch: ['<rootDir>/chaos/**/*.alone.test.ts'] },
  ],
}

export default config
