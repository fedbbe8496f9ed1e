/** What the window asks before a join. A script confirms each with the field of that name, which the refusal's last sentence names. */
export const joinConfirmations = {
  mergeCollections: 'To merge them anyway, repeat the request with "mergeCollections": true.',
  leaveGroup: 'To leave that group anyway, repeat the request with "leaveGroup": true.',
} as const

export type JoinConfirmation = keyof typeof joinConfirmations
