/**
 * The month names that `date +%b` prints in the locales of glibc 2.36, in lower case and without dots.
 * Locales that count their months are left out.
 */

/** The locales with other scripts than Latin in which Intl has the same names as glibc, each list with the format that gives them. */
const intlLocales: readonly (readonly [Intl.DateTimeFormatOptions, string])[] = [
  [
    { month: 'short' },
    'tt sr el ar ar-DZ ar-MA ar-SY bho bn bo ce chr gu ka kk ks lo ml mr ne or pa ps ta te th ug ur',
  ],
  [{ month: 'short', day: 'numeric' }, 'be bn mai'],
  [{ month: 'long' }, 'doi hi zh'],
]

/** The names of all other locales. A comma or a line break separates them. */
const listedNames: readonly string[] = [
  // January
  `ama,ark,bhi,chi,de gen,dja,ean,ene,eni,faoi,fer,gen,ghe,ian,ini,ion,j-guer,jaan,jan,janv,jen,jän
kob,kohi,kwe,kăr,led,mqu,mut,oca,ođđj,pet,pha,phe,qun,s-ɔ,san,sau,saus,siakwa kati,sii,sij,stu,sty
stë,sun,sñt,sān,tammi,urt,xan,xin,yan,yen,zan,zen,çil,ýan,ğın,ажь,січ,тохс,шрк,яну,հնվ,יאַנ,ינו,ينا
ژانویه,کا٢,܏ܟܢ ܏ܒ,ޖެނުއަރީ,जन,जानुवारी,जानेवारी,बैसाख,জান,ಜ,ಜನ,ජන,ဂျာန်,ဇန်,လိူၼ်ၵမ်,ልደት,ጃንዩ,ጠሐረ,ጥሪ
ᔮᓄ,១,ṣẹ́rẹ́,一`,
  // February
  `chk,chw,col,cʼhw,de febr,fab,fbl,feabh,feb,febr,fee,fep,fev,few,fib,fiw,fra,fre,fur,fév,févr,fēp
gas,gearr,gro,guov,gur,helmi,hla,hor,hui,hwe,k-ɔ,kup,kuswa kati,lab,luh,lut,mdu,nah,nar,ots,peb,phi
shk,sib,sñs,t-arree,thang,tlh,tsi,van,vas,veebr,velj,yan,èrèlè,úno,şub,жәаб,олун,пгж,փտր,פֿעב,פבר
شوب,فبر,فروري,فوریه,ܫܒܛ,ފެބްރުއަރީ,जेठ,फबरवरी,फर,फेब्रुवारी,ফেব্ৰু,ಫೆ,ಫೆಬ್ರ,පෙබ,ဖေ,လိူၼ်သၢမ်,ဝှေဝ်
ለካቲ,ከተተ,ካብኽ,ፌብሩ,ᕕᕗ,២,二`,
  // March
  `ada,bit,bře,cig,de març,e-ɔ,fam,kakamuk kati,kov,kul,kuo,kwi,maa,maalis,mac,maj,mar,mars,març,mas
mat,maw,mayrnt,maʻa,mbo,meu,meɣ,mie,mop,moz,mrt,msi,màrt,márc,márta,mäe,mär,märts,mås,měr,njuk,ožu
pan,pou,puš,sad,sak,sqe,str,the,tlh,uya,vul,wer,xam,бер,кул,хәажә,ӱрн,մար,מאַר,מרץ,ئاز,مار,ܐܕܪ
މާރޗް,अषाढ़,मार्चि,मार्स,মার,মাৰ্চ,ಮಾ,ಮಾರ್ಚ್,මාර්,မတ်,မာတ်,လိူၼ်သီႇ,መገበ,መጋቢ,ማርች,ክብላ,ᒪᔅ,៣,ẹrẹ̀nà,三`,
  // April
  `abr,afi,afr,agd,aib,aka,ape,api,apl,apr,april,apu,arv,avr,avril,avrril,awr,bal,cuoŋ,dub,dzi,d’abr
e-o,ebr,elb,eph,epr,gibl,huhti,jang,kra,kwe,kwi,lam,lî wainhka kati,mab,mat,mme,mor,nis,nîs,pae,pri
qil,see,tay,tra,tsh,yeb,ápr,éwt,ìgbé,łżë,ʻepe,вшр,кві,муус,мш,ապր,אַפּר,אפר,آوریل,أبر,اپريل,نیس
ܢܝܣܢ,އެޕްރީލް,अप,अप्रेल,अप्रै,एप्रिल,एप्रैल,सावोन,এপ্ৰিল,ಏ,ಏಪ್ರಿ,අප්‍රි,လိူၼ်ႁႃႈ,အေ,ဧပြီ,ሚያዝ,አኀዘ
ኤፕረ,ፋጅኺ,ᐃᐳ,៤,四`,
  // May
  `aru,beal,boaldyn,cam,can,cax,cèit,de maig,duu,e-k,ell,geg,gic,gul,hara,keg,khk,kvě,lih mairin kati
maa,mae,mag,mai,maj,may,maz,maí,maý,me,mee,mei,mej,mey,mies,moj,mot,mud,máj,mē,sha,shu,sup,svi,tai
touko,şu,ага,лаҵ,тра,ыам,մայ,מאי,מײַ,ئای,مه,مي,مٓی,میٔ,ܐܝܪ,މެއި,भादो,ಮೇ,මැයි,မေ,လိူၼ်ႁူၵ်း,ሜይ,ክቢቅ
ግንባ,ግንቦ,ᒪᐃ,៥,ẹ̀bibi,五`,
  // June
  `birž,brá,bėr,chn,cze,czy,de juny,djn,eka,geas,giu,haz,hez,hun,iun,iyn,iýn,iġñ,i̇yn,jan,jen,jon,jug
juin,jun,junh,juni,juu,juuni,jún,jūn,kam,kesä,kho,kor,lip,lix,lwi,làm,lî kati,m-souree,meh,meith
met,mezh,nhl,nip,o-a,pipi,qas,qer,see,sil,sun,suw,teg,tsp,vos,wax,xun,xuñ,yun,yün,zin,zûg,ògmh
òkúdu,čen,čer,ġun,şĕr,бэс,пдш,рашә,чер,юни,հնս,יונ,حوز,يون,ژوئن,ܚܙܝܪܢ,ޖޫން,आसिन,जूनि,ಜೂ,ಜೂನ್,ජූනි
ဂျုန်,ဇွန်,လိူၼ်ၸဵတ်း,ም/ት,ሠንየ,ሰነ,ጁን,ᔪᓂ,៦,六`,
  // July
  `a-k,ado,agẹmọ,arg,chl,de jul,djl,gor,gou,hei,heinä,hul,hōngoi,itc,iuch,iul,iyl,iúil,iýl,i̇yl
j-souree,jak,jiy,jol,jui,juil,jul,juli,juuli,júl,jūl,kha,kho,kor,kun,lai,liep,lip,lug,lui,lul,lwa
lëp,lûg,maw,mor,nya,pastara kati,phu,qad,siu,srp,sul,suoi,tem,tod,tqw,tîr,upu,ută,uzt,xnt,xul,yul
yül,zil,čec,лип,от,срм,юли,ԥхынгә,հլս,יול,تەم,جولاءِ,جولاي,يول,ژوئیه,ܬܡܘܙ,ޖުލައި,कातिक,जुल,जुला
जुलाइ,जूलाइ,जूलै,ಜು,ಜುಲೈ,ජූලි,ဂျူ,ဇူ,လိူၼ်ပႅတ်ႇ,ሐመለ,ሓምለ,ኰር,ጁላይ,ᔪᓚ,៧,七`,
  // August
  `abu,aga,ago,agt,agu,aog,aok,aoû,août,arh,aug,aus,avg,avo,avq,awg,awo,aws,awu,aww,ağu,aŭg,borg,ct̓é
d-ɔ,d’ag,elo,eos,est,gsh,hag,here,juk,kan,kol,leq,luanistyn,lùna,lún,mha,ngc,ngu,oga,ogos,ogs,oug
out,pai,pha,rgp,rugp,sid,sie,sikla kati,srp,teb,thu,tiñ,uut,win,yag,zél,ágú,ògún,ögu,öig,şur,žni
ɣuc,ʻaok,атыр,нанҳә,сер,срл,օգս,אוג,אױג,آقۇست,آگسٽ,أغس,ئاب,اوت,ܐܒ,އޮގަސްޓް,अग,अगहन,आगस्टु,आगस्थ
ओगस्ट,ಆ,අගෝ,လိူၼ်ၵဝ်ႈ,အဝ်,ဩ,ማርያ,ነሐሰ,ነሓሰ,ኦገስ,ᐊᒋ,៨,ọgọ,八`,
  // September
  `ami,avă,cab,chi,cte,cut,dait,de set,eyl,f-ɛ,ful,gwe,gwn,her,ira,khu,leo,lwe,m-fouyir,mahu,med,mfómh
msi,ndz,nyo,nze,owewe,qel,rugs,ruj,sag,sat,seb,sen,sep,sept,set,sht,sie,sin,sip,sit,slt,stb,sult
syys,szept,sèp,séw,tah,vie,way,wrz,wîs kati,zář,îlo,čakč,бал,идм,цәыб,սեպ,סעפּ,ספט,ئەی,سبت,سيپٽيمبر
سپتامبر,ܐܝܠܘܠ,ސެޕްޓެންބަރ,पूस,सित,सेप्टेंबर,सेप्टेंबरू,सेबथेज्ब़र,সেপ্টেম্বর,ಸೆ,ಸೆಪ್ಟೆಂ,සැප්,စက်
လိူၼ်သိပ်း,သိပ်,መስከ,ሴፕቴ,ከረመ,ያኸኒ,ᓯᑎ,៩,九`,
  // October
  `cot,dfómh,dip,dit,dwa,dàmh,d’oct,eki,golg,hed,her,hyd,imp,ipam,j-fouyir,jup,kas,kṭu,lad,lis,loka
mph,nhl,och,oct,oke,oki,okt,onk,ott,otu,out,paź,phe,puk,ruj,sik,spa,spal,tet,tob,tsh,tub,ukt,ukw
urr,waupasa kati,whi-nu,wél,wím,yar,ökt,ött,ükt,říj,ɔ-a,ɔtb,ʻoka,алт,жов,жьҭ,шыж,հոկ,אָקט,אוק
آڪٽوبر,أكت,اكتبر,اكتوبر,اوْکتوْبر,تش١,܏ܬܫ ܏ܐ,އޮކްޓޫބަރ,अकटू,अक्टू,अखथबर,आक्टूबरू,ओक्टोबर,माघ
অক্টোবর,ওক্ত,ಅ,ಅಕ್ಟೋ,ඔක්,လိူၼ်သိပ်းဢဵတ်း,အောက်,အံက်,መተሉ,ኦክተ,ጠቀመ,ጥቅም,ᐊᑦ,១០,ọkt,ọ̀wàrà,十`,
  // November
  `aza,bélú,cük,de nov,du,huk,jol,kas,kit,kun,lap,lapkr,lis,lwe,lës,marras,mhouney,mij,ngw,nip,nka,nob
nof,nov,now,noy,noý,nuv,nuw,nvb,nën,nóv,nôv,nöw,nōv,onn,pay,phai,pud,sad,samh,shin,skáb,stu,tach
u7l,ugu,usi,wam,whi-ra,win,xim,yahbra kati,ɔ-o,абҵ,клм,лис,ное,сэт,նմբ,נאָװ,נוב,تش٢,نوامبر,نوف
نوْوامبر,܏ܬܫ ܏ܒ,ނޮވެންބަރ,नबेज्ब़र,नव,नवंबरू,नवम्बर,नोव्हेंबर,फागुन,নবে,ನ,ನವೆಂ,නෙවැ,နဝ်,နို
လိူၼ်သိပ်းသွင်,ሕዳር,ም/ም,ኀደረ,ኖቬም,ᓄᕕ,១១,ḽar,十一`,
  // December
  `abe,ara,avi,bow,chr,de des,dec,dek,des,dets,dez,dhj,dic,dik,dis,dix,diċ,dsb,duj,déc,dùbh,grd,gru
gruod,gòd,haki,joulu,juov,kan,kax,ker,kev,lit,m-ɔ,mati,mng,mnollick,mud,mux,n'w,nad,ngo,noll,nye
pro,raš,rha,ris,sak,sed,siq,tes,tet,tis,trisu kati,tsh,tīs,uku,śni,ахс,гру,тел,ԥхынҷ,դեկ,דעצ,דצמ
دسامبر,ديس,ڊسمبر,کا١,܏ܟܢ ܏ܐ,ޑިސެންބަރ,चैति,डिसेंबर,दिस,दिसम्बर,दिसेज्ब़र,ॾिसंबरू,ডিস,ডিসেম্বর,ಡಿ
ಡಿಸೆಂ,දෙසැ,ဒီ,ဒဳ,လိူၼ်ၸဵင်,ተሕሳ,ታሕሳ,ኀሠሠ,ዲሴም,ᑎᓯ,១២,ọ̀pẹ̀,十二`,
]

/** The months of each name, from 1 to 12. It is filled on demand. */
const monthsByName = new Map<string, Set<number>>()
const unreadLocales = intlLocales.flatMap(([options, locales]) =>
  locales.split(' ').map(locale => ({ locale, options })),
)

/** Returns the months, 1 to 12, that a name means in any language. */
export function findMonths(word: string): number[] {
  const name: string = normalize(word)
  if (monthsByName.size === 0)
    for (const [at, names] of listedNames.entries())
      for (const each of names.split(/[,\n]/)) addName(each, at)
  // Each locale takes a millisecond to load. Only names in Latin letters have several meanings, so the first locale decides.
  while (!monthsByName.has(name) && /[\u0370-\uffff]/.test(name) && readNextLocale());
  return [...(monthsByName.get(name) ?? [])]
}

/** Adds the names of one more locale of Intl. Returns false if none is left. */
function readNextLocale(): boolean {
  const next = unreadLocales.shift()
  if (next === undefined) return false
  const format = new Intl.DateTimeFormat(next.locale, {
    ...next.options,
    calendar: 'gregory',
    timeZone: 'UTC',
  })
  for (const at of listedNames.keys())
    for (const { type, value } of format.formatToParts(Date.UTC(2020, at)))
      if (type === 'month') addName(normalize(value), at)
  return true
}

function addName(name: string, index: number): void {
  monthsByName.getOrInsert(name, new Set()).add(index + 1)
}

function normalize(word: string): string {
  return word.trim().toLowerCase().replaceAll('.', '')
}
