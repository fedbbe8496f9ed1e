/**
 * Protects a secret at rest. The file with the sealed secret is always readable by this user only. The shell chooses any
 * further protection: the system's key ring where there is one.
 */
export interface Vault {
  /** Stored with the sealed secret, so that another vault does not try to open it. */
  readonly name: string
  seal(secret: Uint8Array): Promise<Uint8Array>
  /** `by`: the name of the vault that sealed it. Null: it is not ours, or the key ring is locked. */
  open(sealed: Uint8Array, by: string): Promise<Uint8Array | null>
}

/** No encryption: only the file mode (0600) protects the secret. For headless machines. */
export const fileVault: Vault = {
  name: 'file',
  seal: async (secret) => secret,
  open: async (sealed, by) => (by === fileVault.name ? sealed : null),
}
