/** The file in which the setup lists the programs that it could not install on this host, one in each line. They cause no alarm. */
export const missingProgramsFile: string = '/var/lib/lvs-checks-missing'
