// The checks of promises and goals, which the commands share with the package's functions.

export { checkedPromises, noSuchPromise } from '../harness/own/promises.ts'
