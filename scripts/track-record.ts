// Writes docs/TRACK-RECORD.md, which shows what hunts find. The figures are those of the machine that it runs on; each part
// takes some minutes, on all cores.
//
//   npm run track-record                  how soon each seeded bug is found, and how small it becomes
//   npm run track-record -- --minima      in how many schedules the finds of a bug end: see minima.ts
//   npm run track-record -- --cores       how many more schedules all cores try than one (needs Linux)
//   npm run track-record -- --mutants     what became of the small mistakes that `npm run mutants` drew last
//   npm run track-record -- --containers  which finds break the same promise in containers (needs Docker)
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { tuneForTrials } from '../src/v8/flags.ts'
import { playedInContainers } from './track-record/containers.ts'
import { measuredCores } from './track-record/cores.ts'
import { measuredFinds } from './track-record/finds.ts'
import { measuredMinima } from './track-record/minima.ts'
import { drawnMutants } from './track-record/mutants.ts'
import { writeSection } from './track-record/page.ts'

tuneForTrials()

/** The minima of some bugs are shown, and do not take the place of those of all. */
const keepMinima = process.argv.some((argument) => argument.startsWith('--only')) ? console.log : writeSection

if (process.argv.includes('--containers')) writeSection(await playedInContainers())
else if (process.argv.includes('--minima')) keepMinima(await measuredMinima(seededBugs))
else if (process.argv.includes('--cores')) writeSection(await measuredCores())
else if (process.argv.includes('--mutants')) writeSection(drawnMutants())
else writeSection(await measuredFinds())
