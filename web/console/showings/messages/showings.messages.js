// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./showings.en.js";
import { ko } from "./showings.ko.js";

export const messages = catalogue(en, ko);
