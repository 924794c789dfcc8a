// The image in which seatrial's machine program runs, in two steps: `seatrial/machine-base:<hash>` holds Node and the
// production packages and changes seldom; `seatrial/machine:<hash>` adds the program and is built in a moment.
import { copyFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Engine } from '../engine/find-engine.ts'
import { PACKAGE } from '../in-container/config.ts'
import { closureOf, type InstalledPackage } from './closure.ts'
import { nodeBase, nodeVersion } from './node-base.ts'
import { packageRoot, type PackageRoot } from './package-root.ts'
import type { ImageSources, BuildHooks } from './recipe.ts'
import { build, isPresent, removeOld } from './registry.ts'
import { contentHash, isProgram, sourceFiles, stage, type SourceFile } from './source-tree.ts'
import { temporaryFolder } from './tools.ts'

/**
 * The npm packages that the program imports inside a machine. What they need in turn comes by itself.
 * An import that is missing here fails in the container with ERR_MODULE_NOT_FOUND.
 */
export const MACHINE_PACKAGES = [
  '@noble/hashes',
  '@grpc/grpc-js',
  'dockerode',
  'fast-check',
  'fast-xml-parser',
  'semver',
  'tar',
  'zod',
] as const

/** A label of our base images, and so of all images that are built on them: it identifies the packages in them. */
export const PACKAGES_LABEL = 'seatrial.packages'

/** Where the image has Node keep what it has compiled. */
const COMPILED = '/opt/compiled'

/** What the two tags depend on. */
export interface MachinePlan {
  readonly baseName: string
  readonly name: string
  readonly entry: string
  /** Where the program `app` of units begins. */
  readonly app: string
  readonly packages: readonly InstalledPackage[]
  readonly files: readonly SourceFile[]
  readonly root: PackageRoot
}

/** Reads packages and program and computes both tags; asks no engine. 40 ms or so. */
export async function planMachine(): Promise<MachinePlan> {
  const root = packageRoot()
  const recipes = join(root.folder, 'images/machine')
  const packages = closureOf(root.folder, MACHINE_PACKAGES)
  const files = await sourceFiles(root)
  const baseRecipe = await readFile(join(recipes, 'base.Dockerfile'))
  const parts = packages.flatMap(({ target, name, version }) => [target, name, version])
  const baseHash = contentHash([nodeVersion(), baseRecipe, ...parts])
  const recipe = await readFile(join(recipes, 'Dockerfile'))
  const hash = contentHash([baseHash, recipe, ...files.flatMap(({ path, content }) => [path, content])])
  return {
    baseName: `seatrial/machine-base:${baseHash}`,
    name: `seatrial/machine:${hash}`,
    entry: programOf(root, 'main'),
    app: programOf(root, 'app-main'),
    packages,
    files,
    root,
  }
}

const programOf = ({ code }: PackageRoot, name: string): string =>
  `${PACKAGE}/${code}/worlds/docker/in-container/${name}.${code === 'src' ? 'ts' : 'js'}`

/** This image is not published, so it is always built here. */
export function machineSources(engine: Engine, plan: MachinePlan, base: () => Promise<void>): ImageSources {
  return {
    image: 'machine',
    name: plan.name,
    present: () => isPresent(engine, plan.name),
    async build(): Promise<void> {
      await base()
      await buildProgram(engine, plan, { name: plan.name, kind: 'machine', base: plan.baseName })
      await removeOld(engine, 'machine', plan.name)
      await removeOld(engine, 'machine-base', plan.baseName)
    },
  }
}

/** Builds the base if it is missing, once for all images that need it. */
export function machineBase(engine: Engine, plan: MachinePlan, hooks: BuildHooks): () => Promise<void> {
  let made: Promise<void> | undefined
  return () =>
    (made ??= isPresent(engine, plan.baseName).then(async (present) => {
      if (!present) await buildBase(engine, plan, hooks)
    }))
}

async function buildBase(engine: Engine, plan: MachinePlan, hooks: BuildHooks): Promise<void> {
  const { base, binary } = await nodeBase(engine, hooks)
  const what = `${plan.packages.length} packages on ${base}${binary === undefined ? '' : ' with the Node of npm'}`
  hooks.report({ image: 'machine', stage: 'building', detail: `${plan.baseName}: ${what}` })
  await using context = await temporaryFolder()
  const bin = join(context.path, 'bin')
  await mkdir(bin)
  await copyFile(join(plan.root.folder, 'images/machine/base.Dockerfile'), join(context.path, 'Dockerfile'))
  if (binary !== undefined) await copyFile(binary, join(bin, 'node'))
  // one after the other: a package and another nested in it would race for the same folders
  for (const found of plan.packages) await copyPackage(found, join(context.path, 'opt', found.target))
  await build(engine, context.path, {
    name: plan.baseName,
    kind: 'machine-base',
    base,
    ...extensible(plan, 'machine-base'),
  })
}

/** The label and the alias by which users can build images of their own on a base. */
export const extensible = ({ baseName }: MachinePlan, kind: string) => ({
  labels: { [PACKAGES_LABEL]: baseName },
  alias: `seatrial/${kind}`,
})

/** A package without its nested node_modules (what is needed of those has a target of its own). */
async function copyPackage({ folder }: InstalledPackage, target: string): Promise<void> {
  const nested = join(folder, 'node_modules')
  await cp(folder, target, { recursive: true, filter: (path) => path !== nested && isProgram(path) })
}

/** Builds an image from a base and the program. */
export async function buildProgram(
  engine: Engine,
  plan: MachinePlan,
  image: { readonly name: string; readonly kind: string; readonly base: string },
): Promise<void> {
  await using context = await temporaryFolder()
  const bin = join(context.path, 'bin')
  await mkdir(bin)
  // systemd starts it with an environment of its own, without the image's
  const compiled = `require('node:module').enableCompileCache('${COMPILED}')`
  const app = `#!/usr/local/bin/node\n${compiled}\nimport('${plan.app}').then(({ main }) => main())\n`
  await writeFile(join(bin, 'app'), app, { mode: 0o755 })
  const recipe = await readFile(join(plan.root.folder, 'images/machine/Dockerfile'), 'utf8')
  const program = ['/usr/local/bin/node', plan.entry]
  const steps = `RUN ${JSON.stringify([...program, 'compile'])}\nENTRYPOINT ${JSON.stringify(program)}\n`
  await writeFile(join(context.path, 'Dockerfile'), recipe + steps)
  await stage(plan.files, join(context.path, 'app'))
  await build(engine, context.path, image)
}
