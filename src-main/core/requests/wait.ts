/** How long a write waits to be committed and applied here, in ms; 0 answers as soon as it is saved. At most `waitMsMax`. */
export interface Wait {
  readonly ms: number
}

export const waitMsDefault = 5_000

export const waitMsMax = 60_000
