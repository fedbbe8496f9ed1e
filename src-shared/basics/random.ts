/** Injected so that tests control randomness. The real generator is in src-main/storage/host. */
export interface Random {
  /** A uniform integer in [0, bound); bound is 1 to 2^48 − 1, both inclusive. */
  below(bound: number): number
  /** Cryptographically secure. */
  bytes(length: number): Uint8Array
}
