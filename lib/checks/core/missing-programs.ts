/** The setup lists here the programs that it could not install on this host, one a line. They cause no alarm. */
export const missingProgramsFile: string = '/var/lib/lvs-checks-missing'
