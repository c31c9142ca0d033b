/* What to do next about a reason for doubt or failure. */
#ifndef BASCULE_REPORT_WORDS_ADVICE_H
#define BASCULE_REPORT_WORDS_ADVICE_H

/* For the code and the text of struct reason_text; nullptr where there is nothing better to say
   than the reason itself. */
const char *advice_for(const char *code, const char *text);

#endif
