// The check of what pieces return, which the commands share with the package's functions.

export { checkedPieces } from '../harness/own/pieces.ts'
