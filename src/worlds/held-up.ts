/** The host has kept a simulated trial from running for so long that it was given up. That says nothing of it: it is begun again. */
export class HeldUp extends Error {
  override readonly name = 'HeldUp'
}
