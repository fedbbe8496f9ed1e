/** Elsewhere paper is A4. */
export const letterCountries: readonly string[] = ['US', 'CA', 'MX', 'PH', 'CL', 'CO']
