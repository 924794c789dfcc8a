/** On a large cluster a story gives steps to so many machines at most: more would cost time, and show nothing new. */
export const FEW_MACHINES = 4
